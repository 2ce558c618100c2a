import { part } from '../../loading/part';
import { useLab } from '../../run/store';
import type { Box } from '../geometry';
import type { Scene } from '../scene';
import { useChosen } from './choose';

export interface LetterProps {
  scene: Pick<Scene, 'tracks'>;
  /** The place of each node that is drawn. */
  boxes: ReadonlyMap<string, Box>;
  /** What else the letter should not cover. */
  avoid?: readonly Box[];
  transform?: readonly [x: number, y: number, zoom: number];
}

const OnWire = part('The letter', async () => (await import('./on-wire')).OnWire, { waiting: null });

/** While one steps, the next message as a letter on its wire. It lies over the whole of its positioned parent. */
export function NextLetter(props: LetterProps) {
  const letter = useLab(({ step }) => step?.next?.letter);
  return letter ? <OnWire letter={letter} {...props} /> : null;
}

const MessageBar = part('The bar of the message', async () => (await import('./message-bar')).MessageBar, {
  waiting: null,
});

/** The bar of the message that was clicked, while it is selected. */
export function ChosenMessage() {
  const { message, at } = useChosen();
  const isSelected = useLab(({ selection }) => selection === message);
  return message && isSelected ? (
    <MessageBar key={JSON.stringify(message)} message={message} at={at} />
  ) : null;
}

/** Loads the letter and the bar of a message before they are needed. */
export function preloadLetters(): Promise<unknown> {
  return Promise.all([OnWire.preload(), MessageBar.preload()]);
}
