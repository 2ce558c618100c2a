/**
 * Draws the `vessel` widget: a container that fills from the bottom, with free capacity as dots. This file draws token
 * buckets; `pile.ts` draws stored items, and `window.ts` circuit breakers.
 */
import type { Box, Point, Size } from '../../geometry';
import { formatNumber } from '../../text/format';
import type { WidgetRenderer, WidgetData, DrawContext } from '../renderers';
import { box, disc, group, line, ORIGIN, type PathSegment, type Mark } from '../marks';
import { placeholderMarks } from '../missing';
import { noteMarks } from '../note';
import { widthOf } from '../../text/text-width';
import { fitText, paragraph, labelledValueMarks, labelledValueWidth, labelledValueText } from '../text';
import { drawPile } from './pile';
import { vesselOutline } from './outline';
import { drawBreaker } from './window';

type Vessel = WidgetData<'vessel'>;

/** Above this count, the content is drawn as a fill level instead of as separate tokens. */
const MAX_TOKENS = 40;
const EMPTY_STYLE = { align: 'middle', ink: 'warn', isBold: true, size: 17 } as const;
const CELL = { least: 11, most: 34 };

/** The centres of `count` cells, from the bottom up, and the cell size; null if they are too many or too small. */
function cellsIn({ x, y, width, height }: Box, count: number): { middles: Point[]; cell: number } | null {
  const cellOf = (columns: number): number =>
    Math.min(CELL.most, width / columns, height / Math.ceil(count / columns));
  const columns = [1, 2, 3, 4, 5, 6, 8, 10].reduce((best, one) => (cellOf(one) > cellOf(best) ? one : best));
  const cell = cellOf(columns);
  if (count > MAX_TOKENS || cell < CELL.least) return null;
  const middles = Array.from({ length: count }, (_, i) => ({
    x: x + ((i % columns) + 0.5) * (width / columns),
    y: y + height - (Math.floor(i / columns) + 0.5) * cell,
  }));
  return { middles, cell };
}

function token(radius: number, fraction: number): Mark[] {
  if (fraction >= 1)
    return [disc(ORIGIN, radius, { fill: 'acc' }), disc(ORIGIN, radius * 0.58, { stroke: 'acc2', thick: 1 })];
  return [
    disc(ORIGIN, radius, { stroke: 'acc', thick: 1, dash: [2, 3] }),
    disc(ORIGIN, radius * Math.sqrt(fraction), { fill: 'acc', tint: 0.45 }),
  ];
}

function contentMarks({ level, limit }: Vessel, inner: Box): Mark[] {
  const capacity = limit ?? Math.max(MAX_TOKENS, level);
  const cells = cellsIn(inner, Math.ceil(Math.max(capacity, level)));
  if (!cells) {
    const height = level > 0 ? Math.max(3, (inner.height * Math.min(level, capacity)) / capacity) : 0;
    return [box({ ...inner, y: inner.y + inner.height - height, height }, 6, { fill: 'acc', tint: 0.8 })];
  }
  const { middles, cell } = cells;
  // Leave space for the label in the middle of an empty bucket.
  const free = middles
    .slice(Math.ceil(level))
    .filter(({ y }) => level >= 1 || Math.abs(y - inner.y - inner.height / 2) > 15)
    .flatMap(({ x, y }) => [x, y]);
  const items = middles
    .slice(0, Math.ceil(level))
    .map((middle, i) => group(i, middle, token(cell / 2 - Math.min(3, cell / 9), level - i)));
  return [{ is: 'dots', places: free, radius: 1.5, fill: 'link' }, ...items];
}

function faucet({ x, y }: Point): Mark {
  const legs: PathSegment[] = [
    [x - 22, y],
    [x - 6, y],
    [x - 2, y, x, y + 2, x, y + 6],
    [x, y + 9],
  ];
  return line(legs, { stroke: 'ink3', thick: 6 });
}

/** A faucet with a token that drops from it, and the rate. */
function inflowMarks(perSec: number, { x, y, width }: Box): Mark[] {
  return [
    faucet({ x: x + 22, y: y - 18 }),
    disc({ x: x + 22, y: y - 1 }, 3.5, { fill: 'acc' }),
    ...fitText([`refill +${perSec}/s`, `+${perSec}/s`], { x: x + 31, y: y - 11 }, width - 28, {
      size: 12,
      ink: 'acc',
      isBold: true,
    }),
  ];
}

/** A bucket that time refills still admits requests while it has no whole token in reserve. */
function emptyMarks({ refillPerSec }: Vessel, { x, y, width, height }: Box): Mark[] {
  const middle = { x: x + width / 2, y: y + height / 2 };
  return refillPerSec
    ? paragraph('spent as it refills', { ...middle, y: middle.y - 11 }, width - 10, 2, {
        ...EMPTY_STYLE,
        size: 13,
      })
    : fitText(['empty'], middle, width, EMPTY_STYLE);
}

function drawTokens(data: Vessel, { width, height }: Size): Mark[] {
  const { name, isOff, level, limit, refill, refillPerSec, drain } = data;
  const middle = width / 2;
  const isTall = height >= 250;
  const hasInflow = refillPerSec !== undefined && height >= 84;
  const [above, below] = [hasInflow ? 21 : isTall ? 58 : 0, isTall ? 62 : 42];
  const size = { width: Math.min(width - 6, 96), height: Math.min(184, height - above - below) };
  const top = above + (height - above - below - size.height) / 2;
  const body = { x: middle - size.width / 2, y: top, ...size };
  const centred = { align: 'middle' } as const;
  if (isOff) return placeholderMarks(`no ${name}`, body);
  const isEmpty = level < 1;
  const floor = top + size.height;
  const count = {
    value: isEmpty && refillPerSec ? (Math.floor(10 * level) / 10).toFixed(1) : Math.floor(level),
    says: limit === null ? '' : `of ${formatNumber(limit)}`,
    stress: isEmpty ? 'warns' : 'calm',
  } as const;
  const inner = { x: body.x + 6, y: top + 2, width: size.width - 12, height: size.height - 8 };
  const small = { ...centred, size: 12 };
  return [
    ...(hasInflow ? inflowMarks(refillPerSec, body) : []),
    ...(isTall && refill && !hasInflow
      ? [
          ...paragraph(refill, { x: middle, y: top - 50 }, width, 2, small),
          faucet({ x: middle, y: top - 16 }),
        ]
      : []),
    vesselOutline(body, { stroke: isEmpty ? 'warn' : 'ink3', thick: 2.5 }),
    ...contentMarks(data, inner),
    ...(isEmpty && size.height >= 40 ? emptyMarks(data, body) : []),
    ...(labelledValueWidth(count, 20) <= width
      ? labelledValueMarks(count, { x: middle, y: floor + 16 }, 20, 'middle')
      : []),
    ...fitText([name], { x: middle, y: floor + 35 }, width, {
      ...centred,
      ink: 'ink',
      isBold: true,
      size: widthOf(name, { size: 15, isBold: true }) <= width ? 15 : 13,
    }),
    ...(isTall && drain ? fitText([drain], { x: middle, y: floor + 53 }, width, small) : []),
  ];
}

/** The minimum and maximum width of a large bucket, and the size of a miniature one. */
const BUCKET = { least: 84, most: 210, small: 26 };

/** Draws miniature buckets for the clients that do not get a large one. */
function smallBucketMarks(buckets: readonly Vessel[], count: number, { width, height }: Size): Mark[] {
  const columns = Math.floor(width / BUCKET.small);
  const shown = buckets.slice(0, columns * Math.floor((height - 24) / BUCKET.small));
  const top = height - 24 - Math.ceil(shown.length / columns) * BUCKET.small;
  const marks = shown.flatMap(({ level, limit }, i) => {
    const body = {
      x: (i % columns) * BUCKET.small + 3,
      y: top + Math.floor(i / columns) * BUCKET.small,
      width: 20,
      height: 20,
    };
    const fillHeight = (16 * level) / (limit ?? level);
    return [
      vesselOutline(body, { stroke: level < 1 ? 'warn' : 'ink3' }),
      box({ x: body.x + 3, y: body.y + 17 - fillHeight, width: 14, height: fillHeight }, 2, { fill: 'acc' }),
    ];
  });
  return [
    ...marks,
    ...fitText([`${formatNumber(count)} more`], { x: (columns * BUCKET.small) / 2, y: height - 10 }, width, {
      align: 'middle',
    }),
  ];
}

function drawBuckets(
  data: Vessel,
  { count, first }: NonNullable<Vessel['others']>,
  { width, height }: Size,
): Mark[] {
  const top = data.refill !== undefined && height >= 130 ? 24 : 0;
  const miniWidth = width >= 3 * BUCKET.least && count > 3 ? Math.min(5 * BUCKET.small, width / 4) : 0;
  const large = [data, ...first].slice(
    0,
    Math.max(1, Math.min(4, Math.floor((width - miniWidth) / BUCKET.least))),
  );
  const pitch = Math.min(BUCKET.most, (width - miniWidth) / large.length);
  const [size, rest] = [{ width: pitch - 8, height: Math.min(249, height - top) }, count + 1 - large.length];
  const others =
    miniWidth > 0 && rest > 0
      ? smallBucketMarks(first.slice(large.length - 1), rest, { ...size, width: miniWidth })
      : [];
  return [
    ...(top > 0
      ? data.note
        ? noteMarks(data.note, { x: 0, y: 9 }, width)
        : fitText([data.refill ?? ''], { x: 0, y: 9 }, width)
      : []),
    ...large.map((one, i) => group(one.name, { x: i * pitch, y: top }, drawTokens(one, size))),
    group('others', { x: large.length * pitch, y: top }, others),
  ];
}

/** In portrait format a few buckets are drawn in two rows, with the first alone in the lower row. */
function drawTwoRows(data: Vessel, others: readonly Vessel[], { width, height }: Size): Mark[] {
  const [top, pitch] = [26, width / others.length];
  const size = { width: pitch - 8, height: (height - top) / 2 - 8 };
  return [
    ...noteMarks(data.note, { x: width / 2, y: 9 }, width, 1, { align: 'middle' }),
    ...others.map((one, i) => group(one.name, { x: i * pitch + 4, y: top }, drawTokens(one, size))),
    group(data.name, { x: (width - size.width) / 2, y: height - size.height }, drawTokens(data, size)),
  ];
}

function draw(data: Vessel, context: DrawContext<Vessel>): Mark[] {
  if (data.holds === 'items') return drawPile(data, context);
  if (data.holds === 'calls') return drawBreaker(data, context);
  if (data.isOff && context.width > 180)
    return placeholderMarks(`no ${data.name}`, {
      x: 2,
      y: 4,
      width: context.width - 4,
      height: context.height - 8,
    });
  const { count = 0, first = [] } = data.others ?? {};
  if (
    count > 0 &&
    count * BUCKET.least <= context.width &&
    context.width < context.height * 1.2 &&
    context.height >= 220
  )
    return drawTwoRows(data, first, context);
  return data.others ? drawBuckets(data, data.others, context) : drawTokens(data, context);
}

function describeVessel(data: Vessel): string {
  const { name, isOff, level, limit, holds, trip, state, workers, note, flowControl } = data;
  if (isOff) return `No ${name}.`;
  const count = `${formatNumber(Math.floor(level))}${limit === null ? '' : ` of ${formatNumber(limit)}`}`;
  const facts = {
    tokens: `${name}: ${count} tokens`,
    items: `${count} ${name}`,
    calls: `${name}: ${trip?.counted[0] ?? ''}`,
  };
  return `${[facts[holds], ...[state, workers?.said].flatMap((said) => (said ? labelledValueText(said) : [])), ...[note, flowControl].flatMap((one) => one?.words[0] ?? [])].join('; ')}.`;
}

export const drawer: WidgetRenderer<Vessel> = {
  widthNeeds: ({ holds, others }, height) => {
    if (holds === 'items') return { least: 56, grows: 1 };
    if (holds === 'calls') return { least: 146, grows: 1.1 };
    return { least: height >= 250 ? 112 : 86, grows: others ? 1 : 0 };
  },
  draw,
  describe: (data) => [data, ...(data.others?.first.slice(0, 3) ?? [])].map(describeVessel),
};
