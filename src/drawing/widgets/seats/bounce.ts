/** Draws a request that bounces off the wall of a bulkhead, and the number rejected in the last second. */
import { formatNumber } from '../../text/format';
import type { Point } from '../../geometry';
import type { WidgetData } from '../renderers';
import { group, line, outline, text, type PathSegment, type Mark } from '../marks';
import { itemMarks } from '../icons';

type Bulkhead = Exclude<WidgetData<'seats'>['wall'], 'none' | undefined>;

/** The space that the drawing needs left of the wall. */
export const BOUNCE = { width: 200, height: 100 };

/** @param at the point of the wall that is hit */
export function bounceMarks({ refused = 0, sender }: Bulkhead, { x, y }: Point): Mark[] {
  if (refused === 0) return [];
  const path: PathSegment[] = [
    [x - 84, y - 26],
    [x - 5, y],
    [x - 76, y + 23],
  ];
  const head: PathSegment[] = [
    [x - 86, y + 26],
    [x - 76, y + 15],
    [x - 72, y + 29],
  ];
  const textStyle = { align: 'middle', isBold: true, size: 17, ink: 'warn' } as const;
  return [
    line(path, { stroke: 'warn', thick: 3 }),
    outline(head, { fill: 'warn' }),
    group(
      'bounces',
      { x: x - 140, y: y - 28 },
      itemMarks({ text: 'call', ...sender, look: 'asks' }, 28, 104),
    ),
    text(`${formatNumber(refused)} rejected`, { x: x - 144, y: y + 20 }, textStyle),
    text('in the last second', { x: x - 144, y: y + 40 }, { align: 'middle' }),
  ];
}
