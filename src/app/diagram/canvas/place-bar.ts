/** Positions the action bar against the box of what is selected, where it covers least. Pure. */
import { clamp } from '../../../kernel/shared/numbers';
import type { Size, Box, Point } from '../../../drawing/geometry';
import { around } from '../../../drawing/widgets/marks';
import { centreOf, coveredArea, nearestPointIn } from './place-card';

export interface BarSurroundings {
  window: Size;
  /** What is selected: a card, a button, or the spot on a link. */
  target: Box;
  /** Where the user clicked. The bar leaves it free, or a double click would press one of its buttons. */
  pointer: Point | null;
  /** Boxes that are covered only if there is no other place, such as the name of the selected node. */
  essential: readonly Box[];
  /** Controls, the narration, and the names of other nodes. */
  important: readonly Box[];
  /** The cards of other nodes. */
  others: readonly Box[];
  /** The bar's present position. It stays there unless another is much better, so that it does not flee the pointer. */
  previous?: Point;
}

/** The distance from the bar to its target, and to the edges of the window. */
export const BAR_GAP = 6;
const SLIDE_STEP = 8;
const POINTER_RADIUS = 6;
/** Costs per covered square pixel, relative to one pixel of distance from the pointer. */
const COST = { essential: 1_000, important: 2, others: 0.04, target: 0.05 };
const COST_OF_MOVING = 1_500;

/** The offsets along one side of the target at which the bar still adjoins it, the centred one first. */
function slides(start: number, length: number, barLength: number): number[] {
  const shared = Math.min(length, barLength, 32);
  const first = start + shared - barLength;
  const count = Math.floor((length + barLength - 2 * shared) / SLIDE_STEP);
  const all = Array.from({ length: count + 1 }, (_, i) => first + i * SLIDE_STEP);
  return [start + (length - barLength) / 2, start, start + length - barLength, ...all];
}

/** The positions around the target, and on its upper and lower edges for a card with no room around it. */
function candidates({ x, y, width, height }: Box, bar: Size): Point[] {
  const [below, above] = [y + height + BAR_GAP, y - BAR_GAP - bar.height];
  const onEdges = [below - bar.height / 2, above + bar.height / 2, y + height - bar.height, y];
  const sides = [x + width + BAR_GAP, x - BAR_GAP - bar.width];
  return [
    ...[below, above, ...onEdges].flatMap((top) =>
      slides(x, width, bar.width).map((left) => ({ x: left, y: top })),
    ),
    ...sides.flatMap((left) => slides(y, height, bar.height).map((top) => ({ x: left, y: top }))),
  ];
}

/** The bar is always wholly within the window, even when its target has been scrolled out of it. */
export function placeBar(size: Size, surroundings: BarSurroundings): Box {
  const { window, target, pointer, important, others, previous } = surroundings;
  const focus = pointer ?? centreOf(target);
  const essential = [...surroundings.essential, ...(pointer ? [around(pointer, 2 * POINTER_RADIUS)] : [])];
  const inWindow = ({ x, y }: Point): Box => ({
    x: Math.round(clamp(x, BAR_GAP, window.width - BAR_GAP - size.width)),
    y: Math.round(clamp(y, BAR_GAP, window.height - BAR_GAP - size.height)),
    width: size.width,
    height: size.height,
  });
  const distanceTo = ({ x, y }: Point): number => Math.hypot(x - focus.x, y - focus.y);
  const costOf = (bar: Box): number =>
    distanceTo(nearestPointIn(bar, focus)) +
    distanceTo(centreOf(bar)) / 4 +
    COST.essential * coveredArea(bar, essential) +
    COST.important * coveredArea(bar, important) +
    COST.others * coveredArea(bar, others) +
    COST.target * coveredArea(bar, [target]);
  let best = inWindow(previous ?? target);
  let lowestCost = previous ? costOf(best) - COST_OF_MOVING : Infinity;
  for (const bar of candidates(target, size).map(inWindow)) {
    const cost = costOf(bar);
    if (cost < lowestCost) [best, lowestCost] = [bar, cost];
  }
  return best;
}
