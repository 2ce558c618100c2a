/** The styles of log entries. Each state has its own border or icon. */
import type { Box } from '../../geometry';
import type { WidgetData } from '../renderers';
import { box, type Ink, type Mark, type Paint } from '../marks';

export type Rows = Extract<WidgetData<'log'>, { form: 'row' }>;
export type List = Extract<WidgetData<'log'>, { form: 'list' }>;
export type Entry = List['entries'][number];

const ENTRY_STYLES: Readonly<Record<Entry['state'], Paint & { ink: Ink }>> = {
  settled: { fill: 'line2', ink: 'ink' },
  fresh: { fill: 'acc', ink: 'on-acc' },
  tentative: { stroke: 'acc', dash: [4, 4], ink: 'acc' },
  due: { stroke: 'link', ink: 'ink2' },
  late: { fill: 'acc2', stroke: 'acc', ink: 'ink' },
  harm: { fill: 'bad', ink: 'on-acc' },
  gap: { fill: 'bad2', stroke: 'bad', dash: [4, 4], ink: 'bad' },
  good: { fill: 'ok', ink: 'on-acc' },
  waits: { fill: 'warn2', stroke: 'warn', thick: 2, ink: 'warn' },
};
const TERM_INKS: readonly Ink[] = ['r1', 'r2', 'r3', 'r4', 'r5', 'r6', 'r7', 'r8'];
/** The distance between a followed entry and the ring that highlights it. */
export const RING_OFFSET = 3;

/** The shape of an entry, and the colour for text on it. */
export function cellOf(entry: Omit<Entry, 'at'>, bounds: Box): { marks: Mark[]; ink: Ink } {
  const { state, term, isFollowed } = entry;
  const termInk = term === undefined ? undefined : TERM_INKS.at((term - 1) % TERM_INKS.length);
  const { ink, ...paint } =
    termInk && state === 'settled' ? { fill: termInk, ink: 'on-acc' as const } : ENTRY_STYLES[state];
  const { x, y, width, height } = bounds;
  const ring = {
    x: x - RING_OFFSET,
    y: y - RING_OFFSET,
    width: width + 2 * RING_OFFSET,
    height: height + 2 * RING_OFFSET,
  };
  return {
    marks: [box(bounds, 6, paint), ...(isFollowed ? [box(ring, 9, { stroke: 'ink', thick: 2 })] : [])],
    ink,
  };
}
