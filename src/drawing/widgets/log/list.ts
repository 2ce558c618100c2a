/** Draws a log as a vertical list, oldest first. Followed entries stay visible, and the rest may be collapsed. */
import type { Box, Size } from '../../geometry';
import { CARD_EDGES } from '../../layout/shared-rows';
import { disc, group, text, type Mark, type TextStyle } from '../marks';
import { MISSING_TEXT, placeholderOutline } from '../missing';
import { formatNumber } from '../../text/format';
import { widthOf } from '../../text/text-width';
import { wrapText, fitText, paragraph, labelledValueMarks, labelledValueWidth } from '../text';
import { cellOf, RING_OFFSET, type Entry, type List } from './cell';
import { quorumMarks } from './quorum';

const GAP = 7;
const ROW_HEIGHT = 28;
const FOLD_HEIGHT = 17;
const NAME_HEIGHT = 22;
const QUORUM_HEIGHT = 34;
const VALUE_HEIGHT = 34;
const PLACEHOLDER_HEIGHT = 54;
/** Below this widget height, rows are shorter. */
const TALL_FROM = 370;
/** Below this widget height, the steps above and below the entries are shorter too. */
const SHORT_BELOW = 200;
/** In a list of few entries, rows grow up to this height, at which the font is larger. */
const LARGE_ROW_HEIGHT = 62;

function entryMarks(entry: Entry, width: number, height: number): Mark[] {
  const { marks, ink } = cellOf(entry, { x: 0, y: 0, width, height });
  const [y, wordings] = [height / 2, (entry.text ?? String(entry.at)).split('|')];
  const textStyle: TextStyle = {
    size: height >= LARGE_ROW_HEIGHT && width >= 160 ? 22 : width < 230 ? 14 : 16,
    ink,
    isBold: true,
  };
  const endStyle: TextStyle = { ...textStyle, size: width < 230 ? 13 : 15, align: 'end' };
  let [left, right] = [10, width - 10];
  if (entry.token !== undefined) {
    const [token, at] = [String(entry.token), { x: 19, y }];
    marks.push(disc(at, Math.min(13, y - 1), { fill: 'ground' }));
    marks.push(...fitText([token], at, 26, { size: 12, ink: 'ink', isBold: true, align: 'middle' }));
    left = 38;
  }
  const minTextWidth = Math.min(...wordings.map((one) => widthOf(one, textStyle)));
  if (entry.end && left + minTextWidth + 6 + widthOf(entry.end, endStyle) <= right) {
    marks.push(text(entry.end, { x: right, y }, endStyle));
    right -= widthOf(entry.end, endStyle) + 6;
  }
  if (entry.small && left + minTextWidth + 8 + widthOf(entry.small) <= right) {
    marks.push(text(entry.small, { x: left, y }, { ink }));
    left += widthOf(entry.small) + 8;
  }
  return [...marks, ...fitText(wordings, { x: left, y }, right - left, textStyle)];
}

/** How many entries are left out before each shown one, and after the last. With the shown ones they make the total. */
function foldsOf({ entries, shows, total = 0 }: List, shown: readonly Entry[]): number[] {
  const [first = 0, last = -1] = [entries.at(0)?.at, entries.at(-1)?.at];
  const unlisted = Math.max(0, total - (last - first + 1));
  const [from, to] = shows === 'oldest' ? [first, last + unlisted] : [first - unlisted, last];
  return [...shown.map(({ at }) => at), to + 1].map((at, i) => at - (shown[i - 1]?.at ?? from - 1) - 1);
}

/** Selects the entries that fit, by priority: followed entries, the end that `shows` names, then neighbours. */
function selectEntries(list: List, room: number, pitch: number): Entry[] {
  const { entries, shows, most = Infinity } = list;
  const fromEnd = shows === 'oldest' ? entries : entries.toReversed();
  const followed = fromEnd.filter(({ isFollowed }) => isFollowed);
  const distance = ({ at }: Entry): number => Math.min(...followed.map((one) => Math.abs(one.at - at)));
  const byProximity = followed.length > 0 ? fromEnd.toSorted((a, b) => distance(a) - distance(b)) : fromEnd;
  let shown: Entry[] = [];
  for (const entry of new Set([
    ...followed,
    ...fromEnd.slice(0, 1),
    ...byProximity.slice(0, room / pitch + 2),
  ])) {
    const candidate = [...shown, entry].sort((a, b) => a.at - b.at);
    const folds = foldsOf(list, candidate).filter((count) => count > 0).length;
    if (candidate.length <= most && candidate.length * pitch + folds * FOLD_HEIGHT - GAP <= room)
      shown = candidate;
  }
  return shown;
}

function entriesMarks(list: List, { x, y: top, width, height }: Box, row: number): Mark[] {
  if (list.entries.length === 0 && list.empty && height >= 16)
    return fitText([list.empty], { x: x + width / 2, y: top + Math.min(row, height) / 2 }, width, {
      align: 'middle',
    });
  const shown = selectEntries(list, height, row + GAP);
  const folds = foldsOf(list, shown);
  if (shown.length === 0) return singleEntryMarks(list, folds[0] ?? 0, { x, y: top, width, height });
  const spreadsAll = list.isSpread && shown.length === list.entries.length && shown.length > 1;
  let y = top;
  const rows = folds.map((skipped, i) => {
    const fold = { x: x + width / 2, y: y + FOLD_HEIGHT / 2 - GAP / 2 };
    const marks =
      skipped > 0 ? [text(`${formatNumber(skipped)} more`, fold, { size: 12, align: 'middle' })] : [];
    const [entry, at] = [shown[i], { x, y: y + (skipped > 0 ? FOLD_HEIGHT : 0) }];
    y = at.y + (spreadsAll ? (height - row) / (shown.length - 1) : row + GAP);
    return entry ? [...marks, group(entry.at, at, entryMarks(entry, width, row))] : marks;
  });
  return rows.flat();
}

/** Without room for a line of its own, the count of the other entries stands beside the most important one. */
function singleEntryMarks({ entries, shows }: List, total: number, { x, y, width, height }: Box): Mark[] {
  const fromEnd = shows === 'oldest' ? entries : entries.toReversed();
  const entry = fromEnd.find(({ isFollowed }) => isFollowed) ?? fromEnd.at(0);
  if (!entry || height < ROW_HEIGHT) return [];
  const [more, style] = [`${formatNumber(total - 1)} more`, { size: 12, align: 'end' } as const];
  const cellWidth = width - (total > 1 ? widthOf(more, style) + GAP : 0);
  return [
    group(entry.at, { x, y }, entryMarks(entry, cellWidth, ROW_HEIGHT)),
    ...(total > 1 ? [text(more, { x: x + width, y: y + ROW_HEIGHT / 2 }, style)] : []),
  ];
}

/** Centres wrapped text in a box, using the first wording that fits. */
function centred(wordings: readonly string[], { x, y, width, height }: Box, textStyle: TextStyle): Mark[] {
  const pitch = (textStyle.size ?? 13) + 3;
  for (const words of wordings) {
    const at = {
      x: x + width / 2,
      y: y + (height - (wrapText(words, width - 12, textStyle).length - 1) * pitch) / 2,
    };
    const lines = paragraph(words, at, width - 12, height / pitch, { ...textStyle, align: 'middle' });
    if (lines.length > 0) return lines;
  }
  return [];
}

function stepMarks(step: NonNullable<List['above']>, bounds: Box): Mark[] {
  const { text: words, state, end } = step;
  if (end) return [group(words, bounds, entryMarks({ ...step, at: 0 }, bounds.width, bounds.height))];
  const { marks, ink } = cellOf({ state }, bounds);
  return [...marks, ...centred(words.split('|'), bounds, { size: 15, ink, isBold: true })];
}

function disabledMarks({ name, says }: NonNullable<List['off']>, bounds: Box): Mark[] {
  const middle = bounds.y + bounds.height / 2;
  const hasSays = says !== undefined && bounds.height >= PLACEHOLDER_HEIGHT - GAP;
  const first = hasSays ? { ...bounds, y: middle - 19, height: 20 } : bounds;
  return [
    placeholderOutline(bounds),
    ...centred([name], first, MISSING_TEXT),
    ...(hasSays ? centred([says], { ...bounds, y: middle + 2, height: 18 }, {}) : []),
  ];
}

export function drawList(list: List, size: Size): Mark[] {
  const isShort = size.height < SHORT_BELOW;
  // Steps with levels belong to the example that all cards follow, so other entries give way to them.
  const stepsComeFirst = isShort && list.levels !== undefined && list.entries.length > 0;
  const shortStep = stepsComeFirst ? Math.min(ROW_HEIGHT, (size.height - GAP) / 2 - RING_OFFSET) : 36;
  const [row, step] = size.height < TALL_FROM ? [ROW_HEIGHT, isShort ? shortStep : 40] : [38, 46];
  const free = {
    x: RING_OFFSET,
    y: RING_OFFSET,
    width: size.width - 2 * RING_OFFSET,
    height: size.height - 2 * RING_OFFSET,
  };
  /** Reserves space at the top or bottom. Returns null if fewer than `rows` rows would remain. */
  const reserve = (height: number, end: 'top' | 'bottom', rows = 2): Box | null => {
    if (free.height - height < rows * (row + GAP) - GAP) return null;
    const y = end === 'top' ? free.y : free.y + free.height - height + GAP;
    free.height -= height;
    if (end === 'top') free.y += height;
    return { ...free, y, height: height - GAP };
  };
  const marks: Mark[] = [];
  const said =
    list.said && labelledValueWidth(list.said, 24) <= free.width && reserve(VALUE_HEIGHT, 'bottom');
  if (list.said && said) marks.push(...labelledValueMarks(list.said, { x: RING_OFFSET, y: said.y + 14 }, 24));
  const levelled = (at: number): Box => {
    const { above: head, below: foot } = CARD_EDGES;
    return {
      ...free,
      y: Math.max(RING_OFFSET, at * (head + size.height + foot) - head - step / 2),
      height: step,
    };
  };
  const [first, last] = list.levels && size.height >= TALL_FROM ? list.levels.map(levelled) : [];
  const below = last ?? (list.below && reserve(step + GAP, 'bottom', stepsComeFirst ? 0 : 1));
  if (list.below && below) marks.push(...stepMarks(list.below, below));
  const quorum = list.quorum && reserve(QUORUM_HEIGHT, 'bottom');
  if (list.quorum && quorum) marks.push(...quorumMarks(list.quorum, quorum));
  const above = first ?? (list.above && reserve(step + GAP, 'top', stepsComeFirst ? 0 : 2));
  if (list.above && above) marks.push(...stepMarks(list.above, above));
  if (first && last) {
    free.y = first.y + step + 2 * GAP;
    free.height = last.y - 2 * GAP - free.y;
  }
  if (list.off && list.entries.length === 0 && !list.empty)
    return [...marks, ...disabledMarks(list.off, free)];
  const off = list.off && reserve(PLACEHOLDER_HEIGHT + GAP, 'bottom');
  if (list.off && off) marks.push(...disabledMarks(list.off, off));
  const name = list.name && reserve(NAME_HEIGHT + GAP / 2, 'top');
  if (list.name && name)
    marks.push(
      ...fitText([list.name], { x: RING_OFFSET, y: name.y + 10 }, free.width, { size: 15, ink: 'ink' }),
    );
  const stretchedRow = list.most
    ? (free.height + GAP - (list.most > 2 ? FOLD_HEIGHT : 0)) / list.most - GAP
    : 0;
  return [
    ...marks,
    ...entriesMarks(
      list,
      free,
      Math.max(first ? ROW_HEIGHT : row, Math.min(list.most === 2 ? LARGE_ROW_HEIGHT : 50, stretchedRow)),
    ),
  ];
}
