/** Draws a node's health for a static image: the background and border of its card, and its status text. */
import type { SummaryView, Tone } from '../../protocol/messages';
import { stuckRequestCount, statusOf } from '../diagram/card-text';
import type { Box, Point } from '../geometry';
import { box, type Ink, type Mark, type Paint, type TextStyle } from '../widgets/marks';
import { fitText } from '../widgets/text';
import { nodeLook } from '../node-look';
import { polyline } from './part';

const HATCH_PITCH = 12;
export const PARTITION_PAINT: Paint = { stroke: 'you', thick: 3 };
export const PARTITION_LABEL = 'network partition';

/** Diagonal hatching in a rounded box. */
function hatch({ x, y, width, height }: Box, radius: number, stroke: Ink): Mark[] {
  const isIn = (px: number, py: number): boolean => {
    const [dx, dy] = [Math.abs(px - width / 2) - width / 2, Math.abs(py - height / 2) - height / 2];
    return Math.hypot(Math.max(0, dx + radius), Math.max(0, dy + radius)) <= radius - 2;
  };
  return Array.from({ length: Math.floor((width + height) / HATCH_PITCH) }, (_, i) => {
    const sum = (i + 0.5) * HATCH_PITCH;
    let [first, last] = [Math.max(0, sum - height), Math.min(width, sum)];
    while (first < last && !isIn(first, sum - first)) first++;
    while (first < last && !isIn(last, sum - last)) last--;
    return first < last
      ? polyline([x + first, y + sum - first, x + last, y + sum - last], { stroke, thick: 2 })
      : [];
  }).flat();
}

function borderOf(summary: SummaryView): Paint | null {
  if (summary.isBlamed) return { stroke: 'bad', thick: 2 };
  if (stuckRequestCount(summary) > 0) return { stroke: 'warn' };
  return summary.leads ? { stroke: 'acc', thick: 2 } : null;
}

/** The background and border of a card. @param healthyPaint the paint of a healthy node */
export function bodyMarks(bounds: Box, radius: number, summary: SummaryView, healthyPaint: Paint): Mark[] {
  const look = nodeLook(summary);
  const own = look.body ?? borderOf(summary);
  const body = box(bounds, radius, own ? { fill: healthyPaint.fill, ...own } : healthyPaint);
  return [body, ...(look.hatch ? hatch(bounds, radius, look.hatch.line) : [])];
}

const TONES: Readonly<Partial<Record<Tone, Ink>>> = { warn: 'warn', bad: 'bad', chosen: 'you' };

/** Candidate status labels from the longest to the shortest, and their text style. */
export function statusLabels(summary: SummaryView, fault = ''): [wordings: string[], type: TextStyle] {
  const [status, tone] = statusOf(summary, fault);
  const ink = nodeLook(summary).label ?? TONES[tone] ?? (summary.leads ? 'ink' : undefined);
  const shortest = summary.life === 'down' ? ['down'] : [];
  return [[status, status.replace(/ · .*/, ''), ...shortest], { size: 12, ink, isBold: ink !== undefined }];
}

/** The name of a node above its column, with its status below. */
export function headMarks(summary: SummaryView, { x, y }: Point, maxWidth: number): Mark[] {
  const [wordings, textStyle] = statusLabels(summary);
  return [
    ...[15, 12]
      .flatMap((size) =>
        fitText([summary.id], { x, y }, maxWidth, { size, ink: 'ink', isBold: true, align: 'middle' }),
      )
      .slice(0, 1),
    ...fitText(wordings, { x, y: y + 16 }, maxWidth, { ...textStyle, align: 'middle' }),
  ];
}
