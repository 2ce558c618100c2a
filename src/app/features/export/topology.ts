/** The bounding box of an exported image of the topology. */
import type { Box } from '../../diagram/canvas/geometry';

/** The space around the cards. */
const PAD = 40;

/** The frame that holds all cards. */
export function frameOf(boxes: Iterable<Box>): Box {
  const all = [...boxes];
  const left = Math.min(...all.map(({ x }) => x)) - PAD;
  const top = Math.min(...all.map(({ y }) => y)) - PAD;
  const right = Math.max(...all.map(({ x, width }) => x + width)) + PAD;
  const bottom = Math.max(...all.map(({ y, height }) => y + height)) + PAD;
  return { x: left, y: top, width: right - left, height: bottom - top };
}
