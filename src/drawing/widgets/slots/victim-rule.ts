/** Draws, in a band above a row of cache entries, how the cache picks its victim. */
import type { WidgetData } from '../renderers';
import { around, arrowheadPath, box, disc, line, outline, type Mark, type PathSegment } from '../marks';
import { fitText } from '../text';

type VictimRule = NonNullable<NonNullable<WidgetData<'slots'>['shelf']>['rule']>;

export const RULE_HEIGHT = 36;
const MIDDLE = 17;
const FLOOR = RULE_HEIGHT - 5;
const RADIUS = 13;
const STROKE = { stroke: 'acc', thick: 2 } as const;
const LABEL = { ink: 'acc', isBold: true, align: 'middle' } as const;
const DIAL_STEPS = 24;
const PIPS = [-1, 0, 1];

/** A track from every entry back to the front. */
function returnTrack([front = 0, ...others]: readonly number[]): Mark[] {
  return [
    ...others.map((x) =>
      line(
        [
          [x, FLOOR],
          [x, MIDDLE, x, MIDDLE, x - 14, MIDDLE],
          [front + 14, MIDDLE],
          [front, MIDDLE, front, MIDDLE, front, FLOOR],
        ],
        STROKE,
      ),
    ),
    outline(
      [
        [front - 6, FLOOR - 6],
        [front, FLOOR + 2],
        [front + 6, FLOOR - 6],
      ],
      { fill: 'acc' },
    ),
  ];
}

function forwardArrow(x: number): Mark[] {
  const y = FLOOR - 6;
  return [
    line(
      [
        [x - 14, y],
        [x + 8, y],
      ],
      STROKE,
    ),
    outline(arrowheadPath({ x: x + 15, y }, 9), { fill: 'acc' }),
  ];
}

function countBar(x: number, share: number): Mark {
  const height = Math.max(2, FLOOR * share);
  return box({ x: x - RADIUS, y: FLOOR - height, width: 2 * RADIUS, height }, 2, { fill: 'acc' });
}

function countdown(x: number, share: number): Mark[] {
  const rim = Array.from({ length: DIAL_STEPS + 1 }, (_, i): PathSegment => {
    const angle = (2 * Math.PI * share * i) / DIAL_STEPS;
    return [x - RADIUS * Math.sin(angle), MIDDLE - RADIUS * Math.cos(angle)];
  });
  return [
    disc({ x, y: MIDDLE }, RADIUS, { stroke: share > 0 ? 'acc' : 'warn' }),
    outline([[x, MIDDLE], ...rim], { fill: 'acc' }),
  ];
}

function die(x: number): Mark[] {
  return [
    box(around({ x, y: MIDDLE }, 2 * RADIUS), 5, STROKE),
    { is: 'dots', places: PIPS.flatMap((i) => [x + 6 * i, MIDDLE + 6 * i]), radius: 2.5, fill: 'acc' },
  ];
}

/** @param pitch the width of each of the `count` entries */
export function victimRuleMarks(rule: VictimRule, count: number, pitch: number): Mark[] {
  const xs = Array.from({ length: count }, (_, i) => (i + 0.5) * pitch);
  const label = (words: string): Mark[] =>
    fitText([words], { x: (count * pitch) / 2, y: 7 }, count * pitch, LABEL);
  switch (rule.by) {
    case 'recency':
      return count < 2 ? [] : [...label('a hit moves its key to the front'), ...returnTrack(xs)];
    case 'arrival':
      return [...label('one way: a hit moves nothing'), ...xs.flatMap(forwardArrow)];
    case 'frequency':
      return xs.map((x, i) => countBar(x, rule.shares[i] ?? 0));
    case 'expiry':
      return xs.flatMap((x, i) => countdown(x, rule.shares[i] ?? 0));
    case 'chance':
      return xs.flatMap(die);
  }
}
