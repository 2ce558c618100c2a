/** Places the number of a trail's transition on its arrow. */
import type { Point } from '../../geometry';
import { boxAround, distance, overlapArea, type Route } from './geometry';
import type { ChartLayout, DrawnArrow } from './layout';

export const NUMBER_RADIUS_PX = 7;
const STEP_PX = 3;
/** The cost of covering the arrowhead or another line, in square pixels of a covered label. */
const COVERING_COST = 10;
const ARROWHEAD_PX = 8;
const COST_PER_STEP = 0.05;
/** Where a label leaves no room on the line, the number touches the line from one side. */
const BESIDE_COST = 8;
const SHIFTS = [
  [0, 0],
  [0, 1],
  [0, -1],
  [1, 0],
  [-1, 0],
] as const;

function pointsAlong({ points }: Route): Point[] {
  return points.flatMap((to, i) => {
    const from = i > 0 ? points[i - 1] : undefined;
    if (!from) return [to];
    const steps = Math.ceil(distance(from, to) / STEP_PX);
    return Array.from({ length: steps }, (_, step) => ({
      x: from.x + ((to.x - from.x) * (step + 1)) / steps,
      y: from.y + ((to.y - from.y) * (step + 1)) / steps,
    }));
  });
}

/** The first point of the arrow at which the number covers least. */
export function numberPosition({ cards, parts, view }: ChartLayout, arrow: DrawnArrow): Point {
  const boxes = [...cards.map(({ box }) => box), ...parts.map(({ label }) => label)];
  const otherLines = parts.flatMap((other) => (other === arrow ? [] : pointsAlong(other.route)));
  const size = 2 * NUMBER_RADIUS_PX;
  let best = { point: arrow.route.tip, cost: Infinity };
  for (const [step, { x, y }] of pointsAlong(arrow.route).entries())
    for (const [dx, dy] of SHIFTS) {
      const point = { x: x + dx * NUMBER_RADIUS_PX, y: y + dy * NUMBER_RADIUS_PX };
      const ofPlace = COST_PER_STEP * step + BESIDE_COST * Math.abs(dx + dy);
      if (ofPlace >= best.cost) continue;
      const box = boxAround(point, size, size);
      const coversHead = distance(point, arrow.route.tip) < NUMBER_RADIUS_PX + ARROWHEAD_PX;
      const coversLine = otherLines.some((other) => distance(point, other) < NUMBER_RADIUS_PX + 1);
      const cost =
        ofPlace +
        boxes.reduce((sum, other) => sum + overlapArea(box, other, 1), 0) +
        (size * size - overlapArea(box, view)) +
        COVERING_COST * (2 * Number(coversHead) + Number(coversLine));
      if (cost < best.cost) best = { point, cost };
    }
  return best.point;
}
