/** The `shares` form of the attempts widget: traffic enters at the left and splits into a stream per callee. */
import type { Size, Point } from '../../geometry';
import { formatPercent } from '../../text/format';
import { rowSpacingInWidgets } from '../../layout/shared-rows';
import type { WidgetData } from '../renderers';
import { around, box, group, line, ORIGIN, text, type Ink, type PathSegment, type Mark } from '../marks';
import { noteMarks } from '../note';
import { widthOf } from '../../text/text-width';
import { fitText, STRESS_INK } from '../text';
import { chooserMark, ringInk, SYMBOL_RADIUS } from './chooser';
import { criteriaMarks, criterionWords, TRACK_HEIGHT, weightMarks, type Track } from './criteria';

export type Shares = Extract<WidgetData<'attempts'>, { form: 'shares' }>;
type Row = Shares['rows'][number];

const LABEL = { size: 15, isBold: true, align: 'middle' } as const;
/** The card's header and bottom padding. Cards in the next column are spread over the full height, including these. */
const CARD = { above: 42, below: 12 };
const MIN_ROW_HEIGHT = 24;
/** With less height, or less width beside the labels, only the shares are drawn. */
const MIN_CHOICE_SIZE = 125;
/** From this height on, the last row has room for a note and the rule for a caption. */
const TALL = 200;
/** The space above the first row and below the last. */
const MARGINS = {
  plain: { tall: [24, 42], short: [13, 13] },
  choice: { tall: [28, 51], short: [18, 18] },
} as const;
/** The control points of a stream's curve, as shares of its width. */
const HANDLES = [0.6, 0.3] as const;

const labelOf = ({ name, share }: Row): string =>
  share === null ? name : `${name}: ${Number.isNaN(share) ? '–' : formatPercent(share)}`;

/** Rounds the shares to whole percentages that keep their sum, by the largest remainder method. */
function roundShares(rows: readonly Row[]): Row[] {
  const exact = rows.map(({ share }) => 100 * (share ?? 0));
  const missingPoints = Math.round(exact.reduce((sum, one) => sum + (one % 1), 0));
  const roundedUp = [...exact.entries()]
    .sort(([, a], [, b]) => (b % 1) - (a % 1))
    .slice(0, missingPoints)
    .map(([i]) => i);
  return rows.map((row, i) =>
    row.share === null
      ? row
      : { ...row, share: (Math.floor(100 * row.share) + Number(roundedUp.includes(i))) / 100 },
  );
}

/** What all rows have in common. */
interface Layout extends Size {
  pitch: number;
  /** Where the streams part, and the x from which they are straight. */
  inlet: Point;
  bend: number;
}

interface DrawnRow {
  stream: Mark;
  track?: Track;
  labels: Mark;
}

/** The point at `progress` along the curve from the inlet to a row. */
function onBend({ inlet, bend }: Layout, y: number, progress: number): [number, number] {
  const rest = 1 - progress;
  const [first, second, last] = [3 * rest ** 2 * progress, 3 * rest * progress ** 2, progress ** 3];
  return [
    inlet.x + (bend - inlet.x) * (HANDLES[0] * first + HANDLES[1] * second + last),
    inlet.y + (y - inlet.y) * (second + last),
  ];
}

/** The weight above a row's label, and the note below it, as far as they have room. */
function remarkMarks(
  { note, criterion, share }: Row,
  { width, height, pitch, bend }: Layout,
  { x: labelX, y }: Point,
  thick: number,
): Mark[] {
  const weight = criterion?.is === 'turns' ? criterion.weight : undefined;
  const noteY = y + Math.max(thick, 28) / 2 + 13;
  const hasRoom = pitch >= (weight === undefined ? 50 : 66) && noteY + 8 <= height;
  // Why a server gets no requests must stay in sight, and its stream is empty.
  const isOnStream = !hasRoom && share === null;
  const at = isOnStream ? { x: labelX - 4, y } : { x: width, y: noteY };
  const words = hasRoom || isOnStream ? noteMarks(note, at, at.x - bend + 8, 1, { align: 'end' }) : [];
  // The stream, or the line that joins the turns, passes behind the note.
  const backdrops = (isOnStream || criterion?.is === 'turns' ? words : []).map((one) => {
    const length = widthOf(one.text, one) + 4;
    return box({ x: at.x - length, y: at.y - 9, width: length, height: 18 }, 4, { fill: 'panel' });
  });
  return [
    ...(weight !== undefined && pitch >= 44 && y >= 28 ? weightMarks(weight, { x: width, y: y - 23 }) : []),
    ...backdrops,
    ...words,
  ];
}

function drawRow(row: Row, layout: Layout, y: number, ownInk?: Ink): DrawnRow {
  const [{ share, dots, note, criterion }, { width, pitch, inlet, bend }] = [row, layout];
  const isFailing = note?.stress === 'hurts';
  const ink: Ink = ownInk ?? (isFailing ? 'bad' : share === null ? 'ink3' : 'acc');
  const thick = share === null ? 2 : 3 + Math.min(0.45, share || 0) * Math.min(60, pitch * 0.8);
  const labelWidth = widthOf(labelOf({ ...row, share: share === null ? null : 0.88 }), LABEL) + 22;
  const [end, run] = [width - labelWidth, bend - inlet.x];
  const legs: PathSegment[] = [
    [inlet.x, inlet.y],
    [inlet.x + run * HANDLES[0], inlet.y, inlet.x + run * HANDLES[1], y, bend, y],
    [end + 4, y],
  ];
  const places = dots.flatMap((progress) =>
    criterion ? onBend(layout, y, progress) : [bend + (end - bend - 6) * progress, y],
  );
  const [middle, labelHeight] = [{ x: width - labelWidth / 2 - 1, y }, Math.min(28, pitch - 2)];
  const height = pitch >= TRACK_HEIGHT + 2 ? TRACK_HEIGHT : 20;
  return {
    stream: group(`to ${row.name}`, ORIGIN, [
      line(
        legs,
        share === null ? { stroke: 'link', dash: [3, 6] } : { stroke: isFailing ? 'bad2' : 'acc2', thick },
      ),
      { is: 'dots', places, radius: criterion ? 2.5 : 3.5, fill: ink },
    ]),
    track: criterion && { criterion, ink, x: bend, y: y - height / 2, width: end - bend - 6, height },
    labels: group(row.name, ORIGIN, [
      box(around(middle, labelWidth, labelHeight), 8, { fill: 'panel', stroke: ink, thick: 2 }),
      text(labelOf(row), middle, {
        ...LABEL,
        ink: isFailing ? STRESS_INK.hurts : share === null ? 'ink2' : 'ink',
      }),
      ...remarkMarks(row, layout, { x: end, y }, thick),
    ]),
  };
}

/** The y of the first row, and the distance between rows. */
function spacingOf(count: number, height: number, hasChoice: boolean): { first: number; pitch: number } {
  const [above, below] = MARGINS[hasChoice ? 'choice' : 'plain'][height >= TALL ? 'tall' : 'short'];
  const evenPitch = (height + CARD.above + CARD.below) / count;
  const first = Math.max(above, evenPitch / 2 - CARD.above);
  const last = Math.min(height - below, first + (count - 1) * evenPitch);
  return { first, pitch: count > 1 ? (last - first) / (count - 1) : height };
}

export function drawShares(
  { rows, isLevel, choice: wanted }: Shares,
  { width, height, isFast = false }: Size & { isFast?: boolean },
): Mark[] {
  const shown = roundShares(rows).slice(0, Math.max(1, Math.floor(height / MIN_ROW_HEIGHT)));
  const besideLabels =
    width - Math.max(0, ...shown.map((row) => widthOf(labelOf({ ...row, share: 0.88 }), LABEL)));
  const choice = Math.min(besideLabels, height) >= MIN_CHOICE_SIZE ? wanted : undefined;
  const { first, pitch } =
    (isLevel ? rowSpacingInWidgets(shown.length, height) : null) ??
    spacingOf(shown.length, height, choice !== undefined);
  const inletY = Math.max(height / 3, (height - CARD.above + CARD.below) / 2);
  const radius = choice?.ring ? Math.min(90, besideLabels * 0.27, inletY) : SYMBOL_RADIUS;
  const inlet = { x: choice ? radius : 4, y: inletY };
  const bend = choice ? Math.max(52, 2 * radius + 2) : Math.min(76, width / 4);
  const layout = { width, height, pitch, inlet, bend };
  const drawn = shown.map((row, i) =>
    drawRow(
      choice ? row : { ...row, criterion: undefined },
      layout,
      first + i * pitch,
      choice?.ring && ringInk(i),
    ),
  );
  return [
    ...drawn.map(({ stream }) => stream),
    group(
      'the criteria',
      ORIGIN,
      criteriaMarks(
        drawn.flatMap(({ track }) => track ?? []),
        isFast,
      ),
    ),
    ...drawn.map(({ labels }) => labels),
    ...(choice ? [chooserMark(choice, inlet, radius)] : []),
    ...(choice && height >= TALL ? fitText(choice.caption, { x: 0, y: height - 7 }, width) : []),
  ];
}

export function describeShares({ rows, choice }: Shares): string[] {
  const usedCount = rows.filter(({ share }) => share !== null).length;
  return [
    `${usedCount} of ${rows.length} in rotation, with these shares of the requests.`,
    ...roundShares(rows).map(
      (row) =>
        `${[labelOf(row), ...(row.criterion ? criterionWords(row.criterion).slice(0, 1) : []), ...(row.note?.words.slice(0, 1) ?? [])].join(', ')}.`,
    ),
    ...(choice?.caption.slice(0, 1) ?? []).map((rule) => `${rule}.`),
  ];
}
