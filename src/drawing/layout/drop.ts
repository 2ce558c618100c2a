/** Converts the position at which a card was dropped to scenario coordinates. Only their order affects the layout. */
import type { Point } from '../geometry';
import type { Card, DiagramNode } from './types';

/** A card dropped nearer than this to the middle of a lane joins it. */
const LANE_SNAP = 0.75;

type Axis = 0 | 1;

/**
 * A position in scenario coordinates: in the lane of a nearby card, between the cards above and below; or, with no lane
 * near, between or beside the lanes.
 */
export function dropPosition(
  id: string,
  point: Point,
  cards: readonly Card[],
  nodes: readonly DiagramNode[],
): Point {
  const droppedCard = cards.find((card) => card.nodes.includes(id));
  const positions = new Map(nodes.map((node) => [node.id, node.at]));
  const others = cards.flatMap((card) => {
    const position = positions.get(card.nodes[0] ?? '');
    return card !== droppedCard && position ? [{ card, place: position }] : [];
  });
  const [width, height] = [droppedCard?.width ?? 0, droppedCard?.height ?? 0];
  const middle: readonly [number, number] = [point.x + width / 2, point.y + height / 2];
  const coordinateOn = (axis: Axis, among: typeof others): number => {
    const sorted = among
      .map(({ card, place: position }) => ({
        shown: axis === 0 ? card.x + card.width / 2 : card.y + card.height / 2,
        at: position[axis],
      }))
      .toSorted((a, b) => a.shown - b.shown);
    const before = sorted.findLast(({ shown }) => shown <= middle[axis]);
    const after = sorted.find(({ shown }) => shown > middle[axis]);
    if (before && after) return (before.at + after.at) / 2;
    const step = axis === 0 ? width : height;
    return before ? before.at + step : after ? after.at - step : 0;
  };
  const lane = others.filter(
    ({ card }) => Math.abs(card.x + card.width / 2 - middle[0]) < Math.max(card.width, width) * LANE_SNAP,
  );
  if (lane.length === 0) return { x: coordinateOn(0, others), y: coordinateOn(1, others) };
  return { x: lane[0]?.place[0] ?? 0, y: coordinateOn(1, lane) };
}
