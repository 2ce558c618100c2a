/**
 * Overlays for a single message on the diagram: a card (the "letter") for the next message while the user steps through
 * events, and the action bar of the selected message.
 */
import { useLab } from '../../../state/run/store';
import { ReplayOnDiagram } from '../../replay/index';
import { useSelectedMessage } from './select-message';
import { MessageBar, OnWire } from './parts';
import type { DiagramOverlayProps } from './props';

/**
 * Shows the next message on its link while the user steps, or else the captions of a *Why?* replay. Both overlays fill
 * their positioned parent.
 */
export function NextMessage(props: DiagramOverlayProps) {
  const message = useLab(({ step }) => step?.next?.letter);
  return message ? <OnWire letter={message} {...props} /> : <ReplayOnDiagram {...props} />;
}

/** The bar of the message that was clicked, while it is selected. */
export function ChosenMessage() {
  const { message, at } = useSelectedMessage();
  const isSelected = useLab(({ selection }) => selection === message);
  return message && isSelected ? (
    <MessageBar key={JSON.stringify(message)} message={message} at={at} />
  ) : null;
}
