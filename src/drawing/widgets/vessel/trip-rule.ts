/** Draws what a circuit breaker counts: a streak of failures, the last calls, or buckets of time. */
import { formatNumber } from '../../text/format';
import type { Box, Point } from '../../geometry';
import { arrowMarks } from '../arrows';
import { cross, tick } from '../icons';
import { around, box, disc, line, text, type Mark } from '../marks';
import type { WidgetData } from '../renderers';
import { fitText } from '../text';

type Trip = NonNullable<WidgetData<'vessel'>['trip']>;
type Tally<Rule> = Extract<Trip['tally'], { rule: Rule }>;

const SMALL = { size: 12, align: 'middle' } as const;
const LINE_HEIGHT = 18;
const TALLY_HEIGHT = { least: 48, most: 76 };
/** A smaller cell has no room for an icon. */
const ICON_CELL = 13;
const SLOT_INKS = { ok: 'acc', slow: 'warn', failed: 'bad', notYet: 'line2' } as const;

function failureMarks(at: Point, cell: number): Mark[] {
  return [disc(at, cell / 2 - 1.5, { fill: 'bad' }), ...cross(at, cell / 6, 'on-acc')];
}

function lastCallsMarks({ slots }: Tally<'countWindow'>, { x, y, width, height }: Box): Mark[] {
  const { length } = slots;
  const columns = Math.min(
    length,
    length <= 30 ? 10 : 5 * Math.ceil(Math.sqrt((length * width) / height) / 5),
  );
  const rows = Math.ceil(length / columns);
  const cell = Math.min(26, width / columns, height / rows);
  if (cell < 3) return [];
  return slots.flatMap((slot, i) => {
    const at = {
      x: x + width / 2 + ((i % columns) + 0.5 - columns / 2) * cell,
      y: y + height / 2 + (Math.floor(i / columns) + 0.5 - rows / 2) * cell,
    };
    if (cell < ICON_CELL) return box(around(at, cell - 1), 1, { fill: SLOT_INKS[slot] });
    const place = box(around(at, cell), 0, { stroke: 'link', thick: 0.75 });
    if (slot === 'notYet') return place;
    return [place, ...(slot === 'failed' ? failureMarks(at, cell - 1) : [tick(at, SLOT_INKS[slot])])];
  });
}

/** A chain from 0 to the limit, and the way back to 0. A long chain is a bar. */
function streakMarks({ failed, opensAt }: Tally<'consecutive'>, { x, y, width, height }: Box): Mark[] {
  const [left, right, level] = [x + 12, x + width - 12, y + height / 2 - 15];
  const pitch = (right - left) / opensAt;
  const counts = pitch >= 21 ? Array.from({ length: opensAt + 1 }, (_, i) => i) : [0];
  const track = { x: left, y: level - 2, width: right - left, height: 4 };
  const [turn, back] = [right - pitch, level + 18];
  const from = opensAt > 1 ? turn : (left + right) / 2;
  return [
    box(track, 2, { fill: 'link' }),
    box({ ...track, width: failed * pitch }, 2, { fill: 'bad' }),
    line(
      [
        [from, level],
        [from, back],
      ],
      { stroke: 'acc', thick: 2 },
    ),
    ...arrowMarks({ x: from, y: back }, { x: left, y: back }, { text: '', look: 'asks' }),
    ...counts.flatMap((count) => {
      const at = { x: left + count * pitch, y: level };
      if (count > 0 && count <= failed) return failureMarks(at, 24);
      const isCurrent = count === failed;
      return [
        disc(at, 10, isCurrent ? { fill: 'acc' } : { fill: 'panel', stroke: 'link' }),
        text(String(count), at, { ...SMALL, ink: isCurrent ? 'on-acc' : 'ink2' }),
      ];
    }),
    ...fitText(['a success resets to 0', 'success: reset'], { x: x + width / 2, y: back + 13 }, width, {
      ...SMALL,
      ink: 'acc',
    }),
  ];
}

/** One column for each bucket, with its failures at the bottom. Older successes are paler. */
function bucketMarks(
  { buckets, windowUs }: Tally<'timeWindow'>,
  isPast: boolean,
  { x, y, width, height }: Box,
): Mark[] {
  const [pitch, full] = [width / buckets.length, height - 18];
  const most = Math.max(1, ...buckets.flatMap(({ calls, failed }) => [calls, failed]));
  const columns = buckets.flatMap(({ calls, failed }, i) => {
    const bar = (count: number): Box => {
      const high = (full * count) / most;
      return { x: x + (i + 0.08) * pitch, y: y + full - high, width: 0.84 * pitch, height: high };
    };
    return [
      box(bar(most), 2, { fill: 'line2' }),
      box(bar(calls), 2, { fill: 'acc', tint: 0.3 + (0.7 * (i + 1)) / buckets.length }),
      box(bar(failed), 2, { fill: 'bad' }),
    ];
  });
  const [age, axis] = [`${formatNumber(windowUs / 1e6)} s`, y + full + 9];
  return [
    ...columns,
    ...fitText([`${age} ${isPast ? 'earlier' : 'ago'}`, `−${age}`], { x, y: axis }, width / 2, { size: 12 }),
    ...fitText([isPast ? 'tripped' : 'now'], { x: x + width, y: axis }, width / 2, {
      size: 12,
      align: 'end',
    }),
  ];
}

function tallyMarks({ tally, isPast }: Trip, bounds: Box): Mark[] {
  if (tally.rule === 'consecutive') return streakMarks(tally, bounds);
  return tally.rule === 'countWindow' ? lastCallsMarks(tally, bounds) : bucketMarks(tally, isPast, bounds);
}

/** The tally, and below it as many captions as fit. */
export function tripRuleMarks(trip: Trip, bounds: Box): Mark[] {
  const captions = [trip.counted, trip.rule].slice(0, (bounds.height - TALLY_HEIGHT.least) / LINE_HEIGHT);
  const room = bounds.height - captions.length * LINE_HEIGHT;
  const [width, height] = [Math.min(260, bounds.width), Math.min(TALLY_HEIGHT.most, room)];
  const [x, bottom] = [bounds.x + bounds.width / 2, bounds.y + room];
  return [
    ...tallyMarks(trip, { x: x - width / 2, y: bottom - height, width, height }),
    ...captions.flatMap((words, i) =>
      fitText(words, { x, y: bottom + 10 + i * LINE_HEIGHT }, bounds.width, {
        align: 'middle',
        ink: i === 0 ? 'ink' : 'ink2',
      }),
    ),
  ];
}
