import { useLab } from '../../run/store';
import { ReplayOnPicture } from '../../why/replay-places';
import type { Box } from '../geometry';
import type { Scene } from '../scene';
import { useChosen } from './choose';
import { MessageBar, OnWire } from './parts';

export interface LetterProps {
  scene: Pick<Scene, 'tracks'>;
  /** The place of each node that is drawn. */
  boxes: ReadonlyMap<string, Box>;
  /** What else the letter should not cover. */
  avoid?: readonly Box[];
  transform?: readonly [x: number, y: number, zoom: number];
}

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
