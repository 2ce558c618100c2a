/** The `lanes` form of the attempts widget: a row per server, with its heartbeats or health checks and its lease. */
import type { Point, Size } from '../../geometry';
import { formatSpan } from '../../text/format';
import { rowSpacingInWidgets } from '../../layout/shared-rows';
import type { WidgetData } from '../renderers';
import { around, box, group, line, outline, text, type PathSegment, type Mark, type Paint } from '../marks';
import { DEFENCE_HEIGHT, defenceMarks, noteMarks } from '../note';
import { cross, tick } from '../icons';
import { widthOf } from '../../text/text-width';
import { fitText } from '../text';

export type Lanes = Extract<WidgetData<'attempts'>, { form: 'lanes' }>;
type Row = Lanes['rows'][number];

const NAME = { size: 15, ink: 'ink', isBold: true } as const;
const BADGE_STYLE = { ink: 'on-acc', isBold: true, align: 'middle' } as const;
const AXIS_HEIGHT = 18;
/** From this row height on, the text is drawn above the band of icons. */
const TWO_LINE_HEIGHT = 42;
const MIN_ROW_HEIGHT = 16;

/** The horizontal strip that holds a server's heartbeats and lease. `y` is its middle. */
interface Band {
  xOf: (us: number) => number;
  left: number;
  right: number;
  y: number;
  bandHeight: number;
  nowX: number;
}

function heart({ x, y }: Point, r: number): Mark {
  const legs: PathSegment[] = [
    [x, y + r],
    [x - 1.9 * r, y - 0.3 * r, x - 0.6 * r, y - 1.5 * r, x, y - 0.5 * r],
    [x + 0.6 * r, y - 1.5 * r, x + 1.9 * r, y - 0.3 * r, x, y + r],
  ];
  return outline(legs, { fill: 'ok' });
}

function leaseMarks({ lease, note }: Row, { xOf, left, right, y, bandHeight, nowX }: Band): Mark[] {
  if (!lease) return [];
  const [x, end] = [Math.max(left, xOf(lease.fromUs)), Math.min(right, xOf(lease.untilUs))];
  if (end <= x) return [];
  const paint: Paint =
    note.stress === 'hurts'
      ? { fill: 'bad2', stroke: 'bad' }
      : note.stress === 'warns'
        ? { fill: 'warn2', stroke: 'warn' }
        : { fill: 'acc2', stroke: 'acc' };
  // Put the label on the wider side of the "now" line.
  const [from, to] = end - nowX > nowX - x ? [Math.max(x, nowX), end] : [x, Math.min(end, nowX)];
  const says = [`lease of ${formatSpan(lease.untilUs - lease.fromUs)}`, 'lease'];
  const inside = fitText(says, { x: from + 14, y }, to - from - 18, NAME);
  // The band is empty after a lease, so a short one has its label there, clear of the "now" line.
  const beside = end < nowX ? '← expired lease' : `← ${says[0] ?? ''}`;
  const after = end + widthOf(beside) + 12 < nowX ? end : Math.max(end, nowX);
  const label =
    inside.length > 0 ? inside : fitText([beside, 'lease'], { x: after + 8, y }, right - after - 12);
  return [
    box({ x, y: y - bandHeight / 2, width: end - x, height: bandHeight }, 6, paint),
    ...(bandHeight < 15 ? [] : label),
  ];
}

function leaseWordings({ lease }: Row, nowUs: number): string[] {
  if (!lease) return [];
  const span = formatSpan(Math.max(1, Math.round(Math.abs(lease.untilUs - nowUs) / 1e5)) * 1e5);
  return lease.untilUs > nowUs
    ? [`its lease expires in ${span}`, `expires in ${span}`]
    : [`its lease expired ${span} ago`, 'lease expired'];
}

function bandMarks(row: Row, { word }: Lanes, band: Band): Mark[] {
  const { xOf, left, right, y, bandHeight } = band;
  const { action, signs } = row;
  const badgeWidth = widthOf(action?.says ?? '', BADGE_STYLE) + 12;
  const at = {
    x: Math.max(
      left + badgeWidth / 2,
      Math.min(right - badgeWidth / 2, xOf(action?.atUs ?? 0) + badgeWidth / 2),
    ),
    y,
  };
  const gap =
    signs.length > 1 ? (xOf(signs.at(-1)?.atUs ?? 0) - xOf(signs[0]?.atUs ?? 0)) / (signs.length - 1) : 20;
  const iconRadius = Math.max(2, Math.min(7, bandHeight / 3, gap / 2.4));
  const drawn = signs.flatMap(({ atUs, hasFailed }) => {
    const point = { x: xOf(atUs), y };
    if (action && Math.abs(point.x - at.x) < badgeWidth / 2 + 6) return [];
    if (hasFailed) return cross(point, Math.min(5, iconRadius));
    return word === 'probe' ? tick(point) : heart(point, iconRadius);
  });
  return [
    box({ x: left, y: y - bandHeight / 2, width: right - left, height: bandHeight }, 8, {
      fill: 'hover',
      tint: 0.7,
    }),
    ...leaseMarks(row, band),
    ...drawn,
    ...(action
      ? [
          box(around(at, badgeWidth, Math.min(24, bandHeight)), 6, { fill: 'warn' }),
          text(action.says, at, BADGE_STYLE),
        ]
      : []),
  ];
}

/** Lays out the rows, the axis and the defence banner. Rows align with their servers' cards if there is space. */
function layoutRows({ rows, defence }: Lanes, height: number) {
  const sharedRows = rowSpacingInWidgets(rows.length, height);
  const footerHeight =
    defence && (sharedRows !== null || height >= rows.length * TWO_LINE_HEIGHT + DEFENCE_HEIGHT)
      ? DEFENCE_HEIGHT
      : 0;
  const hasAxis = sharedRows !== null || height - footerHeight >= rows.length * TWO_LINE_HEIGHT + AXIS_HEIGHT;
  const room = height - footerHeight - (hasAxis ? AXIS_HEIGHT : 0);
  const shown = rows.slice(0, Math.max(1, Math.floor(room / MIN_ROW_HEIGHT)));
  const pitch = sharedRows?.pitch ?? room / Math.max(1, shown.length);
  const first = sharedRows?.first ?? pitch / 2 + (pitch >= TWO_LINE_HEIGHT ? 11 : 0);
  return { shown, first, pitch, footerHeight, hasAxis };
}

export function drawLanes(data: Lanes, { width, height }: Size, nowUs: number): Mark[] {
  const { spanUs, aheadUs = 0, word, defence } = data;
  const { shown, first, pitch, footerHeight, hasAxis } = layoutRows(data, height);
  const hasTwoLines = pitch >= TWO_LINE_HEIGHT;
  const nameEnd = Math.max(...shown.map(({ name }) => widthOf(name, NAME)), 0) + 10;
  const left = hasTwoLines ? 0 : Math.min(nameEnd, width / 3);
  const xOf = (us: number): number =>
    left + 14 + ((width - left - 28) * (us - nowUs + spanUs)) / (spanUs + aheadUs);
  const [bandHeight, nowX] = [hasTwoLines ? Math.min(34, pitch - 26) : Math.min(30, pitch - 3), xOf(nowUs)];
  const band = { xOf, left, right: width, bandHeight, y: 0, nowX };
  const wordsY = hasTwoLines ? -bandHeight / 2 - 14 : 0;
  // In a narrow card the text needs the full width, so the "now" line crosses only the bands.
  const isSplit = aheadUs > 0 && nowX - nameEnd >= 164;
  const nowLine = (top: number, bottom: number): Mark =>
    line(
      [
        [nowX, top],
        [nowX, bottom],
      ],
      { stroke: 'ink', thick: 2 },
    );
  const drawn = shown.map((row, i) => {
    const mutedStyle = row.note.stress === 'calm' ? ({ ink: 'ink2', isBold: false } as const) : {};
    const words = [
      ...noteMarks(
        row.note,
        { x: nameEnd, y: wordsY },
        (isSplit ? nowX - 6 : width) - nameEnd,
        1,
        mutedStyle,
      ),
      ...(isSplit
        ? fitText(leaseWordings(row, nowUs), { x: nowX + 10, y: wordsY }, width - nowX - 10, { size: 15 })
        : []),
    ];
    return group(row.name, { x: 0, y: first + i * pitch }, [
      ...fitText([row.name], { x: 0, y: wordsY }, hasTwoLines ? width / 3 : left, NAME),
      ...(hasTwoLines ? words : []),
      ...bandMarks(row, data, band),
      ...(aheadUs > 0 && !isSplit ? [nowLine(-bandHeight / 2, bandHeight / 2)] : []),
    ]);
  });
  const y = height - footerHeight - 7;
  const axis = [
    ...fitText([`${word}s of the last ${formatSpan(spanUs)}`, `${word}s`], { x: 0, y }, nowX - 20, {
      ink: word === 'probe' ? 'ink2' : 'ok',
    }),
    text('now', { x: nowX, y }, { align: 'middle', ...(aheadUs > 0 && { ink: 'ink', isBold: true }) }),
  ];
  return [
    ...(defence && footerHeight > 0
      ? [group('defence', { x: 0, y: height - 30 }, defenceMarks(defence, width))]
      : []),
    ...(hasAxis ? axis : []),
    ...drawn,
    ...(isSplit ? [nowLine(Math.max(0, first - bandHeight - 10), y - 10)] : []),
  ];
}

export function describeLanes({ rows, word, spanUs, defence }: Lanes): string[] {
  return [
    `The ${word}s of the last ${formatSpan(spanUs)}${defence ? `; ${defence.says[0] ?? ''}` : ''}.`,
    ...rows.map(({ name, signs, note }) => {
      const failed = signs.filter(({ hasFailed }) => hasFailed).length;
      return `${name}: ${signs.length - failed} succeeded, ${failed} failed; ${note.words[0] ?? ''}.`;
    }),
  ];
}
