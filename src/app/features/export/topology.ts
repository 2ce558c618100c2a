/** The bounding box of an exported image of the topology. */
import type { Box } from '../../../drawing/geometry';

/** The space around the cards. */
const PADDING = 40;

/** The frame that holds all cards. */
export function paddedBoundsOf(boxes: Iterable<Box>): Box {
  const all = [...boxes];
  const left = Math.min(...all.map(({ x }) => x)) - PADDING;
  const top = Math.min(...all.map(({ y }) => y)) - PADDING;
  const right = Math.max(...all.map(({ x, width }) => x + width)) + PADDING;
  const bottom = Math.max(...all.map(({ y, height }) => y + height)) + PADDING;
  return { x: left, y: top, width: right - left, height: bottom - top };
}
