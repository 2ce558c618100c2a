/**
 * Draws a cache as a shelf: its entries with the next to be evicted at the right, the evicted entries below, and the
 * latest reads at the bottom.
 */
import type { Size } from '../../geometry';
import type { WidgetData } from '../renderers';
import { group, line, text, type Mark, type TextStyle } from '../marks';
import { itemMarks, itemWidth } from '../icons';
import { widthOf } from '../../text/text-width';
import { fitText, STRESS_INK } from '../text';
import { slotMarks, type Slot } from './slot';
import { RULE_HEIGHT, victimRuleMarks } from './victim-rule';

type Shelf = NonNullable<WidgetData<'slots'>['shelf']>;

const LABEL: TextStyle = { size: 15, ink: 'ink', isBold: true };
const ROWS = { caption: 30, ends: 26, out: 54, reads: 74 };
const GAP = 6;
/** If a slot would be narrower than this, the shelf has two rows. */
const MIN_SLOT_WIDTH = 52;

function endMarks([first, last]: Shelf['ends'], width: number, y: number): Mark[] {
  const [from, to] = [widthOf(first, LABEL) + 16, width - widthOf(last, LABEL) - 16];
  if (last === '') return fitText([first], { x: 0, y }, width, LABEL);
  if (to - from < 12) return [];
  const paint = { stroke: 'link' } as const;
  return [
    text(first, { x: 0, y }, LABEL),
    line(
      [
        [from, y],
        [to, y],
      ],
      paint,
    ),
    line(
      [
        [to - 7, y - 5],
        [to, y],
        [to - 7, y + 5],
      ],
      paint,
    ),
    text(last, { x: width, y }, { ...LABEL, align: 'end' }),
  ];
}

/** Draws removed entries to the left of `right`, the newest tilted. Each keeps its group key, so it animates from its slot. */
function removedMarks(label: string, removed: Shelf['out'], right: number, width: number, y: number): Mark[] {
  const pitch = width > 800 ? 118 : 78;
  const size = { width: pitch - 8, height: width > 800 ? 48 : 36 };
  const shown = removed.slice(-Math.max(1, Math.floor((width - 80) / pitch)));
  const marks = shown.map((slot, i): Mark => {
    const at = { x: right - (shown.length - i - 0.5) * pitch, y };
    return {
      ...group(`slot ${slot.id}`, at, slotMarks(slot, size)),
      turn: i === shown.length - 1 ? 8 : 0,
    };
  });
  const x = right - shown.length * pitch - 6;
  return shown.length === 0
    ? []
    : [...fitText([label], { x, y }, x - right + width, { ...LABEL, align: 'end' }), ...marks];
}

function victimMarks({ out, expired }: Shelf, width: number, y: number): Mark[] {
  const room = out.length > 0 && expired.length > 0 ? width / 2 : width;
  return [
    ...removedMarks('expired', expired, room, room, y),
    ...removedMarks('evicted', out, width, room, y),
  ];
}

function readMarks(reads: Shelf['reads'], width: number, top: number): Mark[] {
  const pitch = Math.max(44, ...reads.map((read) => itemWidth(read))) + 4;
  const shown = reads.slice(-Math.floor(width / pitch));
  const marks = shown.map((read, i) => {
    const ink = read.isHit ? 'acc' : read.look === 'dim' ? 'ink2' : 'bad';
    // The lab's hit ratio leaves out the keys of scans, so they must not look like its misses.
    const outcome = read.isHit ? 'hit' : read.look === 'dim' ? 'cold miss' : 'miss';
    const end = text(outcome, { x: 0, y: 23 }, { ink, isBold: true, align: 'middle' });
    const at = {
      x: (i + 0.5) * (width / Math.max(shown.length, Math.min(12, Math.floor(width / pitch)))),
      y: top + 42,
    };
    return group(`read ${read.id}`, at, [...itemMarks(read), end]);
  });
  return [
    ...fitText(
      ['The last reads, newest at the right. A miss must wait for the database.', 'The last reads'],
      { x: 0, y: top + 14 },
      width,
    ),
    ...marks,
  ];
}

/** Draws the shelf, with the caption above it if there is space. */
export function shelfMarks(
  { slots, caption }: WidgetData<'slots'>,
  shelf: Shelf,
  { width, height }: Size,
): Mark[] {
  if (!caption || height < 240 + ROWS.caption) return shelfRowMarks(slots, shelf, { width, height });
  const textStyle: TextStyle = {
    ...LABEL,
    size: 20,
    align: 'middle',
    ink: STRESS_INK[caption.stress ?? 'calm'],
  };
  const rows = shelfRowMarks(slots, shelf, { width, height: height - ROWS.caption });
  return [
    ...fitText(caption.words, { x: width / 2, y: 14 }, width, textStyle),
    group('boards', { x: 0, y: ROWS.caption }, rows),
  ];
}

function shelfRowMarks(slots: readonly Slot[], shelf: Shelf, { width, height }: Size): Mark[] {
  const rowCount = width / shelf.places < MIN_SLOT_WIDTH && height >= 110 ? 2 : 1;
  const columns = Math.ceil(shelf.places / rowCount);
  const rule = rowCount === 1 && height >= 190 ? shelf.rule : undefined;
  const ruleHeight = rule ? RULE_HEIGHT : 0;
  const [endsHeight, evictedHeight, readsHeight] = [
    height >= 90 ? ROWS.ends + ruleHeight : 0,
    height >= 150 ? ROWS.out : 0,
    height >= 240 ? ROWS.reads : 0,
  ];
  const rowHeight = Math.min(140, (height - endsHeight - evictedHeight - readsHeight) / rowCount);
  const spare = (height - endsHeight - evictedHeight - readsHeight - rowHeight * rowCount) / 3;
  const [slotWidth, top] = [width / columns, endsHeight + spare];
  const freeSlots = Array.from({ length: Math.max(0, shelf.places - slots.length) }, (_, i): Slot => ({
    id: `free ${i}`,
    title: 'free',
    state: 'absent',
  }));
  const slotGroups = [...slots, ...freeSlots].map((slot, i) => {
    const at = {
      x: ((i % columns) + 0.5) * slotWidth,
      y: top + (Math.floor(i / columns) + 0.5) * rowHeight - 3,
    };
    return group(
      `slot ${slot.id}`,
      at,
      slotMarks(slot, { width: slotWidth - GAP / 2, height: rowHeight - GAP }),
    );
  });
  const floor = top + rowHeight * rowCount;
  return [
    ...(endsHeight > 0
      ? endMarks(shelf.ends, rowCount > 1 ? width : slotWidth * slots.length, top - ruleHeight - 14)
      : []),
    ...(rule
      ? [group('rule', { x: 0, y: top - ruleHeight }, victimRuleMarks(rule, slots.length, slotWidth))]
      : []),
    line(
      [
        [0, floor - 2],
        [width, floor - 2],
      ],
      { stroke: 'ink3', thick: 3 },
    ),
    ...slotGroups,
    ...(evictedHeight > 0 ? victimMarks(shelf, width, floor + (evictedHeight + spare) / 2) : []),
    ...(readsHeight > 0 ? readMarks(shelf.reads, width, height - readsHeight) : []),
  ];
}
