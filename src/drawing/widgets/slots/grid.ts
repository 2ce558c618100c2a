/** Lays out slots as a grid, a vertical chain, or columns. */
import type { Box, Size } from '../../geometry';
import { formatNumber } from '../../text/format';
import { arrowMarks } from '../arrows';
import { around, box, group, type Mark } from '../marks';
import { fitText } from '../text';
import { minSlotWidth, slotMarks, type Slot } from './slot';

const GAP = 6;
const CELL = { width: 260, height: 150, lowest: 64 };
/** The width reserved for the count of keys that are not shown. */
const OVERFLOW_WIDTH = 48;
const MIN_RUNG = { width: 36, height: 56 };
const MIN_COLUMN_WIDTH = 64;
/** The length of an arrow in a chain. */
const ARROW_LENGTH = 20;
/** The height of a tag's band, and the row height from which it is drawn. */
const TAG = { height: 16, needs: 44 };

const spanOf = ({ isWide }: Slot): number => (isWide ? 2 : 1);

/** Splits the slots into the rows that make them largest; null if they do not all fit. */
function rowsOf(slots: readonly Slot[], { width, height }: Box): Slot[][] | null {
  const minWidth = Math.max(...slots.map((slot) => minSlotWidth(slot, height) / spanOf(slot))) + GAP;
  let best: { rows: Slot[][]; size: number } | null = null;
  for (let columns = slots.length; columns >= 1; columns--) {
    const count = Math.ceil(slots.length / columns);
    const rows = Array.from({ length: count }, (_, i) => slots.slice(i * columns, (i + 1) * columns));
    const [cellWidth, cellHeight] = [(width + GAP) / maxRowSpan(rows), (height + GAP) / count];
    const size = Math.min(cellWidth / 1.2, cellHeight);
    if (cellWidth >= minWidth && (count === 1 || cellHeight >= CELL.lowest + GAP) && size > (best?.size ?? 0))
      best = { rows, size };
  }
  return best?.rows ?? null;
}

function maxRowSpan(rows: readonly Slot[][]): number {
  return Math.max(...rows.map((row) => row.reduce((sum, slot) => sum + spanOf(slot), 0)));
}

/** Draws one band under the slots of each tag. `cell` is the space under the first slot of the row. */
function tagMarks(row: readonly Slot[], cell: Box): Mark[] {
  return row.flatMap(({ tag }, i) => {
    if (tag === undefined || tag === row[i - 1]?.tag) return [];
    const width = row.filter((slot) => slot.tag === tag).length * cell.width - GAP;
    const x = cell.x + i * cell.width;
    const centre = { x: x + width / 2, y: cell.y + cell.height / 2 };
    return [
      box({ ...cell, x, width }, cell.height / 2, { fill: 'line2' }),
      ...fitText([tag], centre, width, { size: 12, isBold: true, ink: 'ink', align: 'middle' }),
    ];
  });
}

/**
 * Draws as many slots as fit, and a count of the rest.
 * @param unlistedCount the number of stored keys that have no slot
 * @param maxWidth the maximum width of a slot
 */
export function gridMarks(
  slots: readonly Slot[],
  unlistedCount: number,
  room: Box,
  maxWidth = CELL.width,
): Mark[] {
  for (let count = slots.length; count > 0; count--) {
    const hiddenCount =
      unlistedCount +
      slots
        .slice(count)
        .filter(({ state }) => !['absent', 'missed', 'off', 'fault', 'loading'].includes(state)).length;
    const width = room.width - (hiddenCount > 0 ? OVERFLOW_WIDTH : 0);
    const rows = rowsOf(slots.slice(0, count), { ...room, width });
    if (!rows) continue;
    const cellWidth = Math.min(maxWidth, (width + GAP) / maxRowSpan(rows));
    const cellHeight = Math.min(CELL.height, (room.height + GAP) / rows.length);
    const top = room.y + (room.height + GAP - cellHeight * rows.length) / 2;
    const marks = rows.flatMap((row, i) => {
      let { x } = room;
      const height = row[0]?.tag !== undefined && cellHeight >= TAG.needs ? TAG.height : 0;
      const band = { x, y: top + (i + 1) * cellHeight - GAP - height, width: cellWidth, height };
      const cells = row.map((slot) => {
        const size = { width: cellWidth * spanOf(slot) - GAP, height: cellHeight - GAP - height };
        x += size.width + GAP;
        const at = { x: x - GAP - size.width / 2, y: top + i * cellHeight + size.height / 2 };
        return group(`slot ${slot.id}`, at, slotMarks(slot, size));
      });
      return height > 0 ? [...cells, ...tagMarks(row, band)] : cells;
    });
    const at = { x: room.x + cellWidth * maxRowSpan(rows) + 2, y: room.y + room.height / 2 };
    return hiddenCount > 0
      ? [...marks, ...fitText([`+ ${formatNumber(hiddenCount)}`], at, OVERFLOW_WIDTH - 8)]
      : marks;
  }
  return [];
}

/** Draws slots in a column, joined by arrows. Falls back to a grid in a short or very wide box. */
export function chainMarks(slots: readonly Slot[], room: Box): Mark[] {
  const pitch = Math.min(CELL.height, (room.height + ARROW_LENGTH) / slots.length);
  if (pitch < CELL.lowest || room.width > 2 * CELL.width) return gridMarks(slots, 0, room);
  const [x, size] = [room.x + room.width / 2, { width: room.width, height: pitch - ARROW_LENGTH }];
  return slots.flatMap((slot, i) => {
    const y = room.y + i * pitch;
    const arrow =
      i > 0 ? arrowMarks({ x, y: y - ARROW_LENGTH + 2 }, { x, y: y - 2 }, { text: '', look: 'note' }) : [];
    return [...arrow, group(`slot ${slot.id}`, { x, y: y + size.height / 2 }, slotMarks(slot, size))];
  });
}

/** Draws the last columns that fit. A column without a slot gets a dash. */
export function columnMarks(slots: readonly Slot[], columns: number, { width, height }: Size): Mark[] {
  const count = Math.min(columns, Math.floor(width / MIN_COLUMN_WIDTH));
  const size = { width: width / count - GAP / 2, height: Math.min(height, 96) };
  return Array.from({ length: count }, (_, i) => {
    const slot = slots.find(({ column }) => column === columns - count + i);
    const at = { x: ((i + 0.5) * width) / count, y: height / 2 };
    return slot
      ? group(`slot ${slot.id}`, at, slotMarks(slot, size))
      : box(around(at, 12, 2), 1, { fill: 'line2' });
  });
}

/** Draws slots of growing height on one baseline. A small box has room only for the one that is not absent. */
export function ladderMarks(slots: readonly Slot[], room: Box): Mark[] {
  const pitch = room.width / maxRowSpan([[...slots]]);
  if (pitch < MIN_RUNG.width || room.height < 2 * MIN_RUNG.height)
    return gridMarks(
      slots.filter(({ state }) => state !== 'absent'),
      0,
      room,
    );
  let { x } = room;
  return slots.map((slot, i) => {
    const width = pitch * spanOf(slot);
    const height = MIN_RUNG.height + ((room.height - MIN_RUNG.height) * i) / (slots.length - 1);
    x += width;
    const at = { x: x - width / 2, y: room.y + room.height - height / 2 };
    return group(`slot ${slot.id}`, at, slotMarks(slot, { width: width - GAP / 2, height }));
  });
}
