/** Computes the pixel sizes of the log grid for the available space. Pure. */
import { MAX_COLUMNS } from '../../../drawing/widgets/log/columns';
import type { LogSizes } from './rows';

export interface GridContent {
  rows: number;
  /** The length of the longest server name. */
  letters: number;
  cellW: number;
  /** The most vote responses that one server has given; null for a cluster without elections. */
  answers: number | null;
}

export interface GridSizes extends LogSizes {
  /** The legend is below the title, and the text is smaller. */
  isNarrow: boolean;
  padding: number;
  /** The heights of what is above and below the logs. */
  topH: number;
  footH: number;
  /** The number of text lines that fit in a row. With `isInline`, a vote and its reason share a line. */
  lines: number;
  isInline: boolean;
  /** The status text to the right of the logs uses the small font. */
  isSmall: boolean;
  /** The entries are fewer and larger. */
  isLarge: boolean;
}

const NARROW = 610;
/** The height of the indices above the columns. */
const NUMBERS_H = 14;
const LINE_H = 15;
const LARGE_LINE_H = 19;
/** The margin after the last column. */
const END_MARGIN = 14;

export function measureGrid(width: number, height: number, content: GridContent): GridSizes {
  const { rows, letters, answers } = content;
  const isNarrow = width < NARROW;
  const padding = isNarrow ? 12 : 19;
  const topH = isNarrow ? 60 : 47;
  const isSpacious = height - topH - NUMBERS_H - 88 >= 50 * rows && !isNarrow;
  const footH = answers === null ? 8 : isSpacious ? 88 : 54;
  const pitch = Math.floor(Math.min(rows < 5 ? 72 : 58, (height - 2 - topH - NUMBERS_H - footH) / rows));
  const lines = Math.max(1, Math.floor((pitch - 2) / LINE_H));
  const isInline = lines < 2 || (!isNarrow && (answers ?? 0) > 1);
  const isSmall = isNarrow || pitch < 8 + LARGE_LINE_H * Math.max(2, answers ?? 0);
  const headW = Math.max(isNarrow ? 32 : 56, 10 * letters + 12);
  // With a single line, all of a server's vote responses are side by side.
  const inlineW = (isNarrow ? 150 : 176) + (lines < 2 && (answers ?? 0) > 1 ? 30 : 16);
  const tailW = isInline ? inlineW : isNarrow ? 110 : 132;
  const isLarge = isSpacious && answers !== null;
  const cellW = isLarge ? Math.round(1.4 * content.cellW) : content.cellW;
  const gap = isNarrow ? 3 : 5;
  const cellsWidth = width - 2 - 2 * padding - headW - tailW - (isNarrow ? 6 : END_MARGIN);
  const slots = Math.max(2, Math.min(MAX_COLUMNS, Math.floor((cellsWidth + gap) / (cellW + gap))));
  const cellH = Math.min(38, Math.max(Math.round(0.66 * pitch), Math.min(28, pitch - 5)));
  return {
    isNarrow,
    padding,
    topH,
    footH,
    lines,
    isInline,
    isSmall,
    isLarge,
    pitch,
    cellW,
    cellH,
    gap,
    headW,
    tailW,
    slots,
  };
}
