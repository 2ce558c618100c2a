/**
 * Simplifies the layout under a failure sketch: no links, only names on collapsed cards, and a grid as a ring. Pure.
 */
import type { Sketch } from '../../../nodes/own-code/view';
import type { Point } from '../../../drawing/geometry';
import { around } from '../../../drawing/widgets/marks';
import { middleOf } from '../../../drawing/layout/curves';
import type { Card, Diagram } from '../../../drawing/layout/types';
import { nodesCutOffBy, type Fault } from '../../../drawing/layout/walls';

const SMALL_CARD = { width: 44, height: 26 };
const LARGE_CARD = { width: 92, height: 44 };
const INSET = 10;
const SAMPLES = 720;

const asNameCard = (card: Card, at: Point, { width, height }: typeof SMALL_CARD): Card => ({
  ...card,
  ...around(at, width, height),
  level: 'name',
});

/** Points on an ellipse, starting at its left, evenly spaced for small cards. The first gets three times the space. */
function ringPoints(count: number, middle: Point): Point[] {
  const [radiusX, radiusY] = [middle.x - SMALL_CARD.width / 2, middle.y - SMALL_CARD.height / 2 - INSET];
  let length = 0;
  const points = Array.from({ length: SAMPLES }, (_, i) => {
    const [cos, sin] = [Math.cos((2 * Math.PI * i) / SAMPLES), Math.sin((2 * Math.PI * i) / SAMPLES)];
    length += Math.max(
      Math.abs(radiusX * sin) / SMALL_CARD.width,
      Math.abs(radiusY * cos) / SMALL_CARD.height,
    );
    return { x: middle.x - radiusX * cos, y: middle.y - radiusY * sin, length };
  });
  return Array.from({ length: count }, (_, i) =>
    i === 0
      ? { x: LARGE_CARD.width / 2, y: middle.y }
      : (points.find((point) => point.length >= (length * (i + 1)) / (count + 2)) ?? middle),
  );
}

/** @param height of the part of the diagram that nothing covers */
export function simplifyDiagram(
  diagram: Diagram,
  { hub }: Sketch,
  faults: readonly Fault[],
  height: number,
): Diagram {
  const withoutLinks = { ...diagram, ways: [], lines: [] };
  const { cards, isSparse, width } = diagram;
  if (!isSparse)
    return {
      ...withoutLinks,
      cards: cards.map((card) =>
        card.level === 'tile' ? asNameCard(card, middleOf(card), LARGE_CARD) : card,
      ),
    };
  if (cards.some(({ level }) => level === 'opened')) return withoutLinks;
  const cutOff = faults.flatMap(({ input }) => nodesCutOffBy(input));
  const rank = ({ id, level }: Card): number => (level === 'tile' ? 0 : cutOff.includes(id) ? 2 : 1);
  const outer = cards.filter(({ id }) => id !== hub).sort((a, b) => rank(a) - rank(b));
  const middle = { x: width / 2, y: Math.min(height, 1.22 * width) / 2 };
  const centres = ringPoints(outer.length, middle);
  return {
    ...withoutLinks,
    cards: cards.map((card) =>
      asNameCard(
        card,
        centres[outer.indexOf(card)] ?? middle,
        outer.indexOf(card) > 0 ? SMALL_CARD : LARGE_CARD,
      ),
    ),
  };
}
