/** The `shares` form of the attempts widget: traffic enters at the left and splits into a stream per callee. */
import type { Size } from '../../../../ui/use-size';
import { formatPercent } from '../../../../ui/format';
import { rowSpacingInWidgets } from '../../layout/shared-rows';
import type { WidgetData } from '../renderers';
import { around, box, group, line, text, type Ink, type PathSegment, type Mark } from '../marks';
import { noteMarks } from '../note';
import { widthOf } from '../../../../ui/text-width';
import { STRESS_INK } from '../text';

export type Shares = Extract<WidgetData<'attempts'>, { form: 'shares' }>;
type Row = Shares['rows'][number];

const LABEL = { size: 15, isBold: true, align: 'middle' } as const;
/** The card's header and bottom padding. Cards in the next column are spread over the full height, including these. */
const CARD = { above: 42, below: 12 };
const MIN_ROW_HEIGHT = 24;

const labelOf = ({ name, share }: Row): string =>
  share === null ? name : `${name}: ${formatPercent(share)}`;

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

function rowMarks(row: Row, { width, height }: Size, y: number, pitch: number): [stream: Mark, rest: Mark] {
  const { share, dots, note } = row;
  const isFailing = note?.stress === 'hurts';
  const ink: Ink = isFailing ? 'bad' : share === null ? 'ink3' : 'acc';
  const thick = share === null ? 2 : 3 + Math.min(0.45, share) * Math.min(60, pitch * 0.8);
  const [bend, labelWidth] = [
    Math.min(76, width / 4),
    widthOf(labelOf({ ...row, share: share && 0.88 }), LABEL) + 22,
  ];
  const end = width - labelWidth;
  const inletY = Math.max(height / 3, (height - CARD.above + CARD.below) / 2);
  const legs: PathSegment[] = [
    [4, inletY],
    [bend * 0.6, inletY, bend * 0.3, y, bend, y],
    [end + 4, y],
  ];
  const stream =
    share === null
      ? line(legs, { stroke: 'link', dash: [3, 6] })
      : line(legs, { stroke: isFailing ? 'bad2' : 'acc2', thick });
  const dotCoordinates = dots.flatMap((progress) => [bend + (end - bend - 6) * progress, y]);
  const [middle, labelHeight] = [{ x: width - labelWidth / 2 - 1, y }, Math.min(28, pitch - 2)];
  const noteY = y + Math.max(thick, labelHeight) / 2 + 13;
  return [
    stream,
    group(row.name, { x: 0, y: 0 }, [
      { is: 'dots', places: dotCoordinates, radius: 3.5, fill: ink },
      box(around(middle, labelWidth, labelHeight), 8, { fill: 'panel', stroke: ink, thick: 2 }),
      text(labelOf(row), middle, {
        ...LABEL,
        ink: isFailing ? STRESS_INK.hurts : share === null ? 'ink2' : 'ink',
      }),
      ...(pitch >= 58 && noteY + 8 <= height
        ? noteMarks(note, { x: width, y: noteY }, width - bend + 8, 1, { align: 'end' })
        : []),
    ]),
  ];
}

export function drawShares({ rows, isLevel }: Shares, size: Size): Mark[] {
  const { height } = size;
  const shown = roundShares(rows).slice(0, Math.max(1, Math.floor(height / MIN_ROW_HEIGHT)));
  const evenPitch = (height + CARD.above + CARD.below) / shown.length;
  const first = Math.max(height >= 200 ? 24 : 13, evenPitch / 2 - CARD.above);
  const last = Math.min(height - (height >= 200 ? 42 : 13), first + (shown.length - 1) * evenPitch);
  const pitch = shown.length > 1 ? (last - first) / (shown.length - 1) : height;
  const spacing = (isLevel ? rowSpacingInWidgets(shown.length, height) : null) ?? { first, pitch };
  const drawn = shown.map((row, i) => rowMarks(row, size, spacing.first + i * spacing.pitch, spacing.pitch));
  return [...drawn.map(([stream]) => stream), ...drawn.map(([, rest]) => rest)];
}

export function describeShares({ rows }: Shares): string[] {
  const usedCount = rows.filter(({ share }) => share !== null).length;
  return [
    `${usedCount} of ${rows.length} in rotation, with these shares of the requests.`,
    ...roundShares(rows).map(
      (row) => `${[labelOf(row), ...(row.note?.words.slice(0, 1) ?? [])].join(', ')}.`,
    ),
  ];
}
