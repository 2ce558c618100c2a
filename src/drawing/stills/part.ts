/**
 * Types and helpers for static images ("stills") of a run: their input, and how marks are measured and combined. Pure.
 */
import type {
  Clip,
  NodeSnapshot,
  RunDescription,
  NodeView,
  SummaryView,
  Traffic,
} from '../../protocol/messages';
import { widthOf } from '../text/text-width';
import { activeClips } from '../diagram/active-clips';
import type { Box, Point } from '../geometry';
import {
  flattenMarks,
  line,
  ORIGIN,
  text,
  type TextStyle,
  type FlatMark,
  type PathSegment,
  type Mark,
  type Paint,
} from '../widgets/marks';
import { boxOf, wrapText } from '../widgets/text';

/** A snapshot of a run, from which a still is drawn. */
export interface RunSnapshot {
  position: Traffic['position'];
  /** The description of the run: its nodes, links and metrics. */
  opened: RunDescription;
  summaries: readonly SummaryView[];
  /** The inputs of the run, including those that have ended. */
  clips: Clip[];
  /** The view data `V`, as declared in a module's `view.ts`, from all nodes that provide it. */
  pictures: <V extends NodeView>(name: V['name'], ask: V['ask']) => readonly NodeSnapshot<V>[];
  /** The same from an invariant; null when none provides it. */
  invariantView: <V extends NodeView>(name: V['name']) => V['picture'] | null;
}

export interface StillPart {
  marks: readonly Mark[];
  /** A text alternative, with the most important sentence first. */
  says: readonly string[];
  /** The number of widgets that had no room. */
  lacks?: number;
}

/** Draws a visualisation that is part of a lab's initial view; null when it has nothing to show. */
export type ViewStill = (snapshot: RunSnapshot, width: number) => StillPart | null;

/** The sides of the active partition; empty when there is none. */
export function partitionSides({ clips, position }: RunSnapshot): string[][] {
  const clip = activeClips({ clips, position }).find(({ input }) => input.action === 'partition');
  return clip?.input.target.split('|').map((side) => side.split(',').map((id) => id.trim())) ?? [];
}

/** Shrinks a mark for a smaller file: rounds to tenths of a pixel, and drops segments of zero length. */
export function compactMark(mark: FlatMark): FlatMark {
  const round = (value: number): number => Math.round(value * 10) / 10;
  if (mark.is === 'text') return { ...mark, x: round(mark.x), y: round(mark.y) };
  if (mark.is === 'dots') return { ...mark, places: mark.places.map(round) };
  const all = mark.legs.map((segment) => segment.map(round) as [number, number]);
  const legs = all.filter((segment, i) => segment.some((value, k) => value !== all[i - 1]?.at((k % 2) - 2)));
  // A line without a length is a dot.
  return { ...mark, legs: legs.length > 1 ? legs : all };
}

/** The box that holds all marks, without the width of their lines. */
export function boundsOf(marks: readonly Mark[]): Box {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  const include = (x: number, y: number): void => {
    [left, top, right, bottom] = [
      Math.min(left, x),
      Math.min(top, y),
      Math.max(right, x),
      Math.max(bottom, y),
    ];
  };
  for (const mark of flattenMarks(marks)) {
    if (mark.is === 'text') {
      const { x, y, width, height } = boxOf(mark);
      include(x, y);
      include(x + width, y + height);
      continue;
    }
    const [numbers, reach] = mark.is === 'dots' ? [mark.places, mark.radius] : [mark.legs.flat(), 0];
    for (let i = 0; i < numbers.length; i += 2)
      for (const by of [-reach, reach]) include((numbers[i] ?? 0) + by, (numbers[i + 1] ?? 0) + by);
  }
  return left > right
    ? { ...ORIGIN, width: 0, height: 0 }
    : { x: left, y: top, width: right - left, height: bottom - top };
}

/** The exchange rate in `drawingCost`: one more bold letter justifies this many pixels of height. */
const PX_PER_LETTER = 7;
/** The cost of an omitted widget, in bold letters. */
const OMITTED_WIDGET_COST = 100;

/** A mark's information value, in bold letters. A "+ 3" label for omitted items counts against it. */
function informationOf(mark: FlatMark): number {
  if (mark.is === 'shape') return 0.3;
  if (mark.is === 'dots') return 1.5 * Math.sqrt(mark.places.length);
  return /^\+ \d/.test(mark.text) ? -4 : mark.text.length * (mark.isBold ? 1 : 0.6);
}

/** Scores a drawing by its height against how much it shows. Lower is better. */
export function drawingCost({ marks, lacks = 0 }: Omit<StillPart, 'says'>, height: number): number {
  return flattenMarks(marks).reduce(
    (cost, mark) => cost - informationOf(mark),
    height / PX_PER_LETTER + lacks * OMITTED_WIDGET_COST,
  );
}

/** A legend entry: a symbol centred on the origin, and its meaning. */
export interface LegendEntry {
  /** The symbol. */
  sign: readonly Mark[];
  says: string;
}

/** Draws a legend, wrapped to the width `maxWidth`. @returns its marks, and their bottom edge */
export function legendMarks(
  entries: readonly LegendEntry[],
  corner: Point,
  maxWidth: number,
): [Mark[], bottom: number] {
  const [textStyle, pitch, indent] = [{ size: 12 }, 18, 20];
  let [x, y] = [0, corner.y - pitch / 2];
  const marks = entries.flatMap(({ sign, says }, i) => {
    const entryWidth = indent + widthOf(says, textStyle);
    if (i === 0 || x + entryWidth > maxWidth) [x, y] = [0, y + pitch];
    const [left, top, lines] = [corner.x + x, y, wrapText(says, maxWidth - indent, textStyle)];
    [x, y] = [x + entryWidth + 14, y + (lines.length - 1) * 15];
    return [
      ...flattenMarks(sign, { x: left + 7, y: top }),
      ...lines.map((one, k) => text(one, { x: left + indent, y: top + k * 15 }, textStyle)),
    ];
  });
  return [marks, y + pitch / 2];
}

/** A line through points, which are given as pairs of x and y. */
export function polyline(coordinates: readonly number[], paint: Paint): Mark {
  return line(
    coordinates.flatMap((x, i): PathSegment[] => (i % 2 === 0 ? [[x, coordinates[i + 1] ?? 0]] : [])),
    paint,
  );
}

/** Draws a bold sentence, wrapped to the width `maxWidth`. @returns its marks, and their bottom edge */
export function sentenceMarks(
  words: string,
  { x, y }: Point,
  maxWidth: number,
  overrides: TextStyle = {},
): [Mark[], bottom: number] {
  const textStyle = { size: 15, ink: 'ink', isBold: true, ...overrides } as const;
  const pitch = textStyle.size + 4;
  const lines = words === '' ? [] : wrapText(words, maxWidth, textStyle);
  return [
    lines.map((one, i) => text(one, { x, y: y + (i + 0.5) * pitch }, textStyle)),
    y + lines.length * pitch,
  ];
}
