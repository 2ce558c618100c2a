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
