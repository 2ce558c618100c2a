/** The button *Send a request*. It sends at once, or opens the chooser if there is a choice. */
import { Send } from 'lucide-react';
import { useRef, useState, type ReactNode } from 'react';
import type { RequestChoices } from '../../../kernel/shared/sent-request';
import { disarmTool } from '../../state/actions/fault-tool';
import { initialChoices, requestActionOf } from '../../state/actions/request-clients';
import { repeatRequest } from '../../state/actions/requests';
import { lazyComponent } from '../../state/loading/lazy-component';
import { PopoverButton } from '../../state/loading/popover-button';
import { controller } from '../../state/run/controller';
import { select, useLab } from '../../state/run/store';

const TITLE = 'Send a request';
const Chooser = lazyComponent('The choices', async () => (await import('../request/chooser')).Chooser);

function hasChoices(clients: readonly string[], choices: RequestChoices | undefined): boolean {
  const counts = [clients.length, choices?.operations.length, choices?.keys?.count, choices?.servers.length];
  return counts.some((count = 0) => count > 1);
}

export function SendButton({ clients }: { clients: readonly string[] }): ReactNode {
  const [first = ''] = clients;
  const [isOpen, setOpen] = useState(false);
  const hasPopover = useLab((state) => isOpen || hasChoices(clients, initialChoices(state, first)));
  const wasPlaying = useRef(false);
  const press = async (): Promise<void> => {
    disarmTool();
    select(null);
    const details = await controller.request('inspect', { node: first });
    if (!hasChoices(clients, requestActionOf(details)?.choices)) {
      repeatRequest(first);
      return;
    }
    // What the chooser says of a key must still be true when the request is sent.
    wasPlaying.current ||= controller.playing;
    if (controller.playing) controller.pause();
    await Chooser.preload();
    setOpen(true);
  };
  const close = (isSent: boolean): void => {
    setOpen(false);
    if (wasPlaying.current && !isSent) controller.play();
    wasPlaying.current = false;
  };
  return (
    <PopoverButton
      title={TITLE}
      open={isOpen}
      onOpen={(opens) => {
        if (opens) void press();
        else close(false);
      }}
      side="top"
      button={
        <button
          type="button"
          {...(!hasPopover && { 'aria-haspopup': undefined, 'aria-expanded': undefined })}
        >
          <Send size={14} aria-hidden="true" />
          {TITLE}
        </button>
      }
    >
      <Chooser
        clients={clients}
        onSend={() => {
          close(true);
        }}
      />
    </PopoverButton>
  );
}
