/**
 * Draws the `lease` widget: bars over time. The remaining time of a lease is bright, and the time in which a node
 * wrongly believes that it still holds the lease is red.
 */
import { formatSince } from '../../text/format';
import type { WidgetRenderer, WidgetData, DrawContext } from '../renderers';
import { around, box, group, line, text, type Ink, type Mark, type TextStyle } from '../marks';
import { widthOf } from '../../text/text-width';
import { fitText } from '../text';

type Lease = WidgetData<'lease'>;
type Span = Lease['spans'][number];

/** The time window, in lease durations: its length, its past part, and the margins around a followed incident. */
const WINDOW = { all: 2.5, past: 1.5, beforeIncident: 1.1, afterIncident: 0.4 };
const NOTE_HEIGHT = 24;
/** The width reserved for the names of the holders. */
const NAME_WIDTH = 34;
const TOKEN: TextStyle = { size: 12, ink: 'ink', isBold: true, align: 'middle' };
const ON_BRIGHT: TextStyle = { size: 15, ink: 'on-acc', isBold: true };
const NOTE_INKS = { fault: 'you', harm: 'bad', cost: 'warn', news: 'ink' } as const;

interface Scale {
  xOf: (us: number) => number;
  nowUs: number;
  /** The duration of a lease. */
  lastsUs: number;
  y: number;
  height: number;
}

const verticalLine = (x: number, top: number, bottom: number, stroke: Ink, dash?: [number, number]): Mark =>
  line(
    [
      [x, top],
      [x, bottom],
    ],
    { stroke, thick: 2, ...(dash && { dash }) },
  );

const rowsOf = (lease: Lease): Lease[] => [lease, ...(lease.others ?? [])];

function leasesInGroup(lease: Lease, alike: readonly Lease[]): Lease[] {
  return lease.group === undefined
    ? [lease]
    : alike.filter((one) => one.group === lease.group).flatMap(rowsOf);
}

/** The visible time window. It slides with the present, but stops at the first incident that its group follows. */
function windowOf(lease: Lease, { alike, nowUs }: DrawContext<Lease>) {
  const all = leasesInGroup(lease, alike);
  const lastsUs = Math.max(lease.lastsUs, ...all.map((one) => one.lastsUs));
  const incidents = all
    .flatMap(({ followed }) => followed ?? [])
    .sort((a, b) => a.atUs - b.atUs || b.untilUs - a.untilUs);
  const [first] = incidents;
  // Several consecutive incidents extend the window.
  const lengthUs =
    WINDOW.all * lastsUs + Math.min(2 * lastsUs, (incidents.at(-1)?.atUs ?? 0) - (first?.atUs ?? 0));
  const incidentStartUs = first
    ? Math.max(
        first.atUs - WINDOW.beforeIncident * lastsUs,
        first.untilUs + WINDOW.afterIncident * lastsUs - lengthUs,
      )
    : Infinity;
  return {
    fromUs: Math.min(nowUs - WINDOW.past * lastsUs, incidentStartUs),
    lengthUs,
    lastsUs,
    incidentUs: first?.atUs,
  };
}

/** Draws the token, the label and the reason for the end on the elapsed part of a bar. */
function elapsedLabelMarks({ token, says, end }: Span, from: number, to: number, middle: number): Mark[] {
  const marks: Mark[] = [];
  let [left, right] = [from + 6, to - 6];
  const tokenWidth = Math.max(22, widthOf(String(token), TOKEN) + 6);
  if (token !== undefined && tokenWidth + 1 <= to - from) {
    const at = { x: from + Math.min(5, (to - from - tokenWidth) / 2) + tokenWidth / 2, y: middle };
    marks.push(box(around(at, tokenWidth, 22), 11, { fill: 'ground' }), text(String(token), at, TOKEN));
    left = at.x + tokenWidth / 2 + 5;
  }
  const textStyle: TextStyle = { size: 15, ink: 'ink', isBold: true };
  const endLabel = fitText([end ?? ''], { x: right, y: middle }, right - left, {
    ...textStyle,
    ink: 'warn',
    align: 'end',
  });
  if (end && endLabel.length > 0) right -= widthOf(end, textStyle) + 10;
  return [...marks, ...endLabel, ...fitText(says, { x: left, y: middle }, right - left, textStyle)];
}

function spanMarks(span: Span, { xOf, nowUs, lastsUs, y, height }: Scale): Mark[] {
  const { fromUs, untilUs, stale, ahead = [] } = span;
  const [from, until, middle] = [xOf(fromUs), xOf(untilUs), y + height / 2];
  const now = Math.min(until, xOf(nowUs));
  const validUntil = stale ? xOf(stale.fromUs) : now;
  const bar = (left: number, right: number, fill: Ink): Mark[] =>
    right - left < 2 ? [] : [box({ x: left, y, width: right - left - 1, height }, 5, { fill })];
  const highlightedBar = (left: number, fill: Ink, words: readonly string[]): Mark[] => [
    ...bar(left, until, fill),
    ...fitText(words, { x: left + 7, y: middle }, until - left - 12, ON_BRIGHT),
  ];
  const elapsedMarks = [
    ...bar(from, validUntil, untilUs > nowUs && !stale ? 'acc2' : 'line2'),
    ...elapsedLabelMarks(span, from, validUntil, middle),
  ];
  if (stale) return [...elapsedMarks, ...highlightedBar(validUntil, 'bad', stale.says)];
  return [...elapsedMarks, ...highlightedBar(now, untilUs - nowUs < lastsUs / 5 ? 'warn' : 'acc', ahead)];
}

/** Draws a bracket below the bars, with its note inside or else beside it. */
function noteMarks(note: NonNullable<Lease['note']>, { xOf, y, height }: Scale, room: number): Mark[] {
  const [from, until, top, ink] = [xOf(note.fromUs), xOf(note.untilUs), y + height + 4, NOTE_INKS[note.is]];
  if (until <= 0) return [];
  const textStyle: TextStyle = { size: 15, ink, isBold: true };
  const words = note.says.find((one) => widthOf(one, textStyle) <= room - 6);
  if (!words) return [];
  const x = Math.min(from + 6, room - widthOf(words, textStyle));
  const bracket = line(
    [
      [from, top + 6],
      [from, top],
      [until, top],
      [until, top + (until > x + widthOf(words, textStyle) ? 6 : 0)],
    ],
    { stroke: ink, thick: 2 },
  );
  return [bracket, text(words, { x, y: top + 13 }, textStyle)];
}

function drawRow(lease: Lease, context: DrawContext<Lease>): Mark[] {
  const { width, nowUs } = context;
  const { fromUs, lengthUs, lastsUs, incidentUs: incidentStartUs } = windowOf(lease, context);
  const xOf = (us: number): number => Math.max(0, Math.min(width, ((us - fromUs) / lengthUs) * width));
  const hasNotes = context.height >= 26 + NOTE_HEIGHT;
  const height = Math.min(36, context.height - (hasNotes ? NOTE_HEIGHT + 1 : 0));
  const y = Math.max(0, (context.height - height - (hasNotes ? NOTE_HEIGHT : 0)) / 2);
  const scale = { xOf, nowUs, lastsUs, y, height };
  const [now, isNowVisible, middle] = [xOf(nowUs), nowUs <= fromUs + lengthUs, y + height / 2];
  const note =
    lease.note && hasNotes
      ? noteMarks(lease.note, scale, lease.side === 'truth' ? now - (isNowVisible ? 24 : 80) : width)
      : [];
  const marks: Mark[] = [
    ...fitText([lease.name ?? ''], { x: -NAME_WIDTH, y: middle }, NAME_WIDTH - 2, {
      size: 17,
      ink: 'ink',
      isBold: true,
    }),
    box({ x: 0, y, width, height }, 5, { fill: 'line', tint: 0.35 }),
    ...(incidentStartUs !== undefined && xOf(incidentStartUs) > 0
      ? [verticalLine(xOf(incidentStartUs), 0, y + height, 'bad', [3, 4])]
      : []),
    ...lease.spans.flatMap((span) => spanMarks(span, scale)),
    ...note,
  ];
  if (!isNowVisible) {
    const at = { x: width, y: y + height + 12 };
    const showsAge = lease.side === 'truth' && hasNotes && nowUs - fromUs - lengthUs > lastsUs / 2;
    return showsAge
      ? [...marks, text(`${formatSince(nowUs - fromUs - lengthUs)} ago`, at, { ink: 'ink', align: 'end' })]
      : marks;
  }
  const isIdle = lease.spans.every(({ untilUs }) => untilUs <= nowUs);
  if (isIdle && lease.idle) {
    const after = fitText([lease.idle], { x: now + 8, y: middle }, width - now - 8, { size: 15 });
    // While the picture waits at a case, the present moves to its right edge.
    const freeFrom = xOf(
      Math.max(
        incidentStartUs ?? 0,
        lease.vacancy?.untilUs ?? 0,
        ...lease.spans.map(({ untilUs }) => untilUs),
      ),
    );
    const before = fitText([lease.idle], { x: now - 8, y: middle }, now - freeFrom - 16, {
      size: 15,
      align: 'end',
    });
    marks.push(...(after.length > 0 ? after : before));
  }
  const isStale =
    lease.side === 'belief' && lease.spans.some(({ stale, untilUs }) => stale && untilUs > nowUs);
  if (!isStale) marks.push(verticalLine(now, 0, y + height + 2, 'ink'));
  if (lease.side === 'truth' && hasNotes)
    marks.push(text('now', { x: Math.min(now, width - 15), y: y + height + 16 }, { ...TOKEN, size: 13 }));
  return marks;
}

/** Draws the time without a holder: a band behind the rows, and a labelled bar level with the middle row. */
function vacancyMarks(
  lease: Lease,
  context: DrawContext<Lease>,
  left: number,
): [behind: Mark[], above: Mark[]] {
  if (!lease.vacancy) return [[], []];
  const { fromUs, lengthUs } = windowOf(lease, context);
  const [x = 0, right = 0] = [lease.vacancy.fromUs, lease.vacancy.untilUs].map(
    (us) => left + (context.width - left) * Math.max(0, Math.min(1, (us - fromUs) / lengthUs)),
  );
  const [width, y] = [right - x, context.height / 2 - (context.height >= 160 ? NOTE_HEIGHT / 2 + 1 : 0)];
  if (width < 4) return [[], []];
  const words = fitText(lease.vacancy.says, { x: x + width / 2, y }, width - 6, {
    ...ON_BRIGHT,
    align: 'middle',
  });
  const bar = box({ x, y: y - 15, width, height: 30 }, 5, { fill: 'warn' });
  return [
    [box({ x, y: 0, width, height: context.height - 3 }, 5, { fill: 'warn', tint: 0.18 })],
    words.length > 0 && context.height >= 72 ? [bar, ...words] : [],
  ];
}

function draw(lease: Lease, context: DrawContext<Lease>): Mark[] {
  const x = leasesInGroup(lease, context.alike).some(({ name }) => name) ? NAME_WIDTH : 0;
  const rows = rowsOf(lease).slice(0, Math.max(1, Math.floor(context.height / 24)));
  const pitch = context.height / rows.length;
  const size = { width: context.width - x, height: pitch - (rows.length > 1 ? 3 : 0) };
  const [behind, above] = vacancyMarks(lease, context, x);
  const drawn = rows.map((row, i) =>
    group(i, { x, y: i * pitch }, drawRow({ ...row, vacancy: lease.vacancy }, { ...context, ...size })),
  );
  return [...behind, ...drawn, ...above];
}

/** Screen readers get this many of the newest spans. */
const MAX_DESCRIBED_SPANS = 4;

function describeRow({ name = 'it', side, spans, idle, note, vacancy }: Lease, nowUs: number): string[] {
  const joined = (words: readonly (string | undefined)[]): string => words.filter(Boolean).join(', ');
  const isIdle = spans.every(({ untilUs }) => untilUs <= nowUs);
  return [
    joined([
      side === 'truth' ? 'What was granted' : `What ${name} believes`,
      isIdle ? idle : '',
      note?.says[0],
      vacancy?.says[0],
    ]),
    ...spans
      .slice(-MAX_DESCRIBED_SPANS)
      .map(({ token, says, ahead, end, stale, untilUs }) =>
        joined([
          token === undefined ? '' : `token ${token}`,
          says[0],
          untilUs > nowUs ? ahead?.[0] : `${end ?? 'expired'} ${formatSince(nowUs - untilUs)} ago`,
          stale && 'assumed after expiry',
        ]),
      ),
  ];
}

export const drawer: WidgetRenderer<Lease> = {
  widthNeeds: () => ({ least: 240, grows: 3 }),
  draw,
  describe: (lease, nowUs) => rowsOf(lease).flatMap((row) => describeRow(row, nowUs)),
  headSide: ({ group }) => (group === undefined ? undefined : 'left'),
};
