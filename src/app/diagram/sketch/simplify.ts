/**
 * Simplifies the layout under a failure sketch: no links, only names on collapsed cards, and a grid as a ring. Pure.
 */
import type { Sketch } from '../../../nodes/own-code/view';
import type { Point } from '../canvas/geometry';
import { around } from '../widgets/marks';
import { middleOf } from '../layout/curves';
import type { Card, Diagram } from '../layout/types';
import { nodesCutOffBy, type Fault } from '../layout/walls';

const SMALL = { width: 44, height: 26 };
const NAMED = { width: 92, height: 44 };
const INSET = 10;
const STEPS = 720;

const asNameCard = (card: Card, at: Point, { width, height }: typeof SMALL): Card => ({
  ...card,
  ...around(at, width, height),
  level: 'name',
  bar: null,
});

/** Points on an ellipse, starting at its left, evenly spaced for small cards. The first gets three times the space. */
function ringPoints(count: number, middle: Point): Point[] {
  const [across, down] = [middle.x - SMALL.width / 2, middle.y - SMALL.height / 2 - INSET];
  let length = 0;
  const points = Array.from({ length: STEPS }, (_, i) => {
    const [cos, sin] = [Math.cos((2 * Math.PI * i) / STEPS), Math.sin((2 * Math.PI * i) / STEPS)];
    length += Math.max(Math.abs(across * sin) / SMALL.width, Math.abs(down * cos) / SMALL.height);
    return { x: middle.x - across * cos, y: middle.y - down * sin, length };
  });
  return Array.from({ length: count }, (_, i) =>
    i === 0
      ? { x: NAMED.width / 2, y: middle.y }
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
        card.level === 'tile' ? { ...asNameCard(card, middleOf(card), NAMED), bar: card.bar } : card,
      ),
    };
  if (cards.some(({ level }) => level === 'opened')) return withoutLinks;
  const cutOff = faults.flatMap(({ input }) => nodesCutOffBy(input));
  const rank = ({ id, level }: Card): number => (level === 'tile' ? 0 : cutOff.includes(id) ? 2 : 1);
  const outer = cards.filter(({ id }) => id !== hub).sort((a, b) => rank(a) - rank(b));
  const middle = { x: width / 2, y: Math.min(height, 1.22 * width) / 2 };
  const places = ringPoints(outer.length, middle);
  return {
    ...withoutLinks,
    cards: cards.map((card) =>
      asNameCard(card, places[outer.indexOf(card)] ?? middle, outer.indexOf(card) > 0 ? SMALL : NAMED),
    ),
  };
}
