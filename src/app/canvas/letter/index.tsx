import { part } from '../../loading/part';
import { useLab } from '../../run/store';
import type { Box } from '../geometry';
import type { Scene } from '../scene';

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
