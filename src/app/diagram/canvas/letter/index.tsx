/**
 * Overlays for a single message on the diagram: the next one while the user steps through events (drawn as a letter on
 * its link), and the action bar of the selected one.
 */
import { useLab } from '../../../state/run/store';
import { ReplayOnPicture } from '../../replay/index';
import { useChosen } from './choose';
import { MessageBar, OnWire } from './parts';
import type { LetterProps } from './props';

/**
 * While one steps, the next message as a letter on its wire; during *Why?*, its captions. Both lie over the whole of
 * their positioned parent.
 */
export function NextLetter(props: LetterProps) {
  const letter = useLab(({ step }) => step?.next?.letter);
  return letter ? <OnWire letter={letter} {...props} /> : <ReplayOnPicture {...props} />;
}

/** The bar of the message that was clicked, while it is selected. */
export function ChosenMessage() {
  const { message, at } = useChosen();
  const isSelected = useLab(({ selection }) => selection === message);
  return message && isSelected ? (
    <MessageBar key={JSON.stringify(message)} message={message} at={at} />
  ) : null;
}
