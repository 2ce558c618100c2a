/** One *Send a request* button for each card of clients. */
import { useRef, useState, type ReactNode } from 'react';
import type { RequestChoices } from '../../../kernel/shared/sent-request';
import { useMedia } from '../../../ui/use-media';
import { initialChoices, requestActionOf } from '../../state/actions/request-clients';
import { repeatRequest } from '../../state/actions/requests';
import { lazyComponent } from '../../state/loading/lazy-component';
import { PopoverButton } from '../../state/loading/popover-button';
import { controller } from '../../state/run/controller';
import { select, useLab } from '../../state/run/store';
import { WIDE_SCREEN } from '../../state/sheet';
import styles from './buttons.module.css';
import { useButtonPlaces, type ButtonPlace } from './use-places';

const TITLE = 'Send a request';
const Chooser = lazyComponent('The choices', async () => (await import('./chooser')).Chooser);

export function Buttons({ clients, isHidden }: { clients: readonly string[]; isHidden: boolean }): ReactNode {
  const layer = useRef<HTMLDivElement>(null);
  const places = useButtonPlaces(layer, clients);
  return (
    <div ref={layer} className={styles.layer} data-request-buttons>
      {!isHidden &&
        places.map((place) => <SendButton key={place.clients[0]} {...place} isOnly={places.length === 1} />)}
    </div>
  );
}

function hasChoices(clients: readonly string[], choices: RequestChoices | undefined): boolean {
  const counts = [clients.length, choices?.operations.length, choices?.keys?.count, choices?.servers.length];
  return counts.some((count = 0) => count > 1);
}

function SendButton({ clients, box, isOnly }: ButtonPlace & { isOnly: boolean }): ReactNode {
  const [first = ''] = clients;
  const [isOpen, setOpen] = useState(false);
  const hasPopover = useLab((state) => isOpen || hasChoices(clients, initialChoices(state, first)));
  const wasPlaying = useRef(false);
  const isWide = useMedia(WIDE_SCREEN);
  const press = async (): Promise<void> => {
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
      side={isWide ? 'right' : 'bottom'}
      button={
        <button
          type="button"
          className={styles.button}
          style={{ left: box.x, top: box.y, width: box.width, height: box.height }}
          aria-label={isOnly ? undefined : `${TITLE} from ${clients.join(', ')}`}
          {...(!hasPopover && { 'aria-haspopup': undefined, 'aria-expanded': undefined })}
          data-send-request
        >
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
