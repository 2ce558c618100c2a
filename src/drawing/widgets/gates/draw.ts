/**
 * Draws the `gates` widget: a post for each check, in order, and a lane for each sender that ends at the check that
 * rejects it.
 */
import type { Size } from '../../geometry';
import type { DrawContext, WidgetRenderer, WidgetData } from '../renderers';
import {
  around,
  box,
  disc,
  group,
  line,
  text,
  type Ink,
  type PathSegment,
  type Mark,
  type Paint,
  type TextStyle,
} from '../marks';
import { MISSING_PAINT, placeholderBounds } from '../missing';
import { tick } from '../icons';
import { widthOf } from '../../text/text-width';
import { fitText, paragraph } from '../text';
import { tableMarks } from './table';

type Gates = WidgetData<'gates'>;
type Lane = Gates['lanes'][number];

const LANE = { least: 26, withPill: 42, most: 120 };
const SENDER_STYLE: TextStyle = { size: 15, isBold: true };
const PILL: TextStyle = { size: 14, ink: 'on-acc', isBold: true, align: 'middle' };
/** From this width on, a lane shows what its sender carries. */
const WIDE_FROM = 520;
/** From this width on, the text is large. */
const LARGE_FROM = 760;
const QUOTE_HEIGHT = 100;
/** The card's padding and header height, which the line of a gate's outgoing call has to cross. */
const CARD = { pad: 14, head: 42 };
/** In a short lane the name is left of the pill, and has this width. */
const NAME_BESIDE = 104;

interface Grid extends Size {
  /** The width of the sender column. `pitch` is the spacing of the posts, and `lane` the height of a lane. */
  names: number;
  pitch: number;
  lane: number;
  xOf: (gate: number) => number;
}

const thicknessOf = ({ perSec = 0 }: Lane, grid: Grid): number =>
  Math.min(grid.lane / 3, 16, 2 + Math.sqrt(perSec) / 2);

const stroke = (from: PathSegment, to: PathSegment, ink: Ink, thick = 2): Mark =>
  line([from, to], { stroke: ink, thick });

/** Draws the gates' names in one row if all fit, or else staggered in two. Also returns the height used. */
function headerMarks({ gates }: Gates, { pitch, xOf, width, height }: Omit<Grid, 'lane'>): [Mark[], number] {
  const fits = (size: number): boolean =>
    gates.every(({ name }) =>
      name.split('|').some((one) => widthOf(one, { size, isBold: true }) <= pitch - 4),
    );
  const size = (width >= LARGE_FROM ? [18, 15, 13] : [15, 13]).find(fits);
  const hasHints = size !== undefined && height >= 130;
  const marks = gates.flatMap(({ name, hint, isOff }, i) => {
    const [x, ink] = [xOf(i), isOff ? ('ink2' as const) : ('ink' as const)];
    const room = Math.min((size ? pitch : 2 * pitch) - 3, 2 * (width - x));
    const at = { x, y: 9 + (size ? 0 : (i % 2) * 15) };
    const hintStyle: TextStyle = isOff ? { size: 15, ink, isBold: true } : { size: size === 18 ? 15 : 12 };
    return [
      ...fitText(name.split('|'), at, room, { size: size ?? 12, ink, isBold: true, align: 'middle' }),
      ...(hasHints
        ? fitText([isOff ? 'off' : (hint ?? '')], { x, y: 29 }, room, { ...hintStyle, align: 'middle' })
        : []),
    ];
  });
  return [marks, hasHints ? 42 : size ? 20 : 34];
}

/** The name of the sender. Where there is room, it stands above a pill with what the sender carries. */
function senderMarks(senderLane: Lane, ink: Ink, grid: Grid): Mark[] {
  const [{ who, small = '', carries }, { names, lane }, thick] = [
    senderLane,
    grid,
    thicknessOf(senderLane, grid),
  ];
  const [textWidth, name] = [widthOf(carries ?? '', PILL) + 16, widthOf(who, SENDER_STYLE) + 6];
  if (carries && lane < LANE.withPill && NAME_BESIDE + textWidth <= names)
    return [
      stroke([NAME_BESIDE + textWidth, 0], [names + 4, 0], ink, thick),
      box({ x: NAME_BESIDE, y: -11, width: textWidth, height: 22 }, 11, { fill: ink }),
      text(carries, { x: NAME_BESIDE + textWidth / 2, y: 0 }, PILL),
      ...fitText([`${who} ${small}`, who], { x: 0, y: 0 }, NAME_BESIDE - 4, { ...SENDER_STYLE, ink }),
    ];
  if (carries && textWidth <= names && lane >= LANE.withPill)
    return [
      stroke([textWidth, 0], [names + 4, 0], ink, thick),
      box({ x: 0, y: -11, width: textWidth, height: 22 }, 11, { fill: ink }),
      text(carries, { x: textWidth / 2, y: 0 }, PILL),
      ...fitText([who], { x: 0, y: -21 }, names, { ...SENDER_STYLE, ink }),
      ...fitText([small], { x: name, y: -21 }, names - name, { size: 15, ink: 'ink' }),
    ];
  const below = lane >= 36 ? fitText([small], { x: 0, y: 9 }, names - 4) : [];
  const from = Math.max(name, widthOf(small) + 6);
  return [
    ...(from < names ? [stroke([from + thick / 2, 0], [names + 4, 0], ink, thick)] : []),
    ...fitText([who], { x: 0, y: below.length > 0 ? -8 : 0 }, names, { ...SENDER_STYLE, ink }),
    ...below,
  ];
}

/** Draws the outcome at the end of a lane. */
function endMarks(ends: readonly string[], x: number, ink: Ink, { width, lane }: Grid): Mark[] {
  const size = width >= LARGE_FROM ? 18 : 15;
  const textStyle: TextStyle = { size, ink, isBold: true };
  for (const words of ends) {
    const lines = paragraph(words, { x, y: 0 }, width - x, lane >= 2 * (size + 3) ? 2 : 1, textStyle);
    if (lines.length > 0) return lines.map((one) => ({ ...one, y: one.y - (lines.length - 1) * 10 }));
  }
  return [];
}

function laneMarks(lane: Lane, { gates }: Gates, grid: Grid): Mark[] {
  const { passed, skips = [], isHarmful, exception, ends, hasFailed } = lane;
  const { xOf } = grid;
  const [ink, isStopped] = [isHarmful ? ('bad' as const) : ('acc' as const), passed < gates.length];
  const end = isStopped ? xOf(passed) : xOf(gates.length - 1) + (grid.width >= LARGE_FROM ? 44 : 22);
  const ticks = gates.slice(0, passed).flatMap(({ isOff }, i) => {
    const at = { x: xOf(i), y: 0 };
    return isOff || skips.includes(i)
      ? []
      : [disc(at, 11, { fill: 'panel', stroke: ink, thick: 2 }), tick(at, ink)];
  });
  const endCap = isStopped
    ? [box(around({ x: end, y: 0 }, 12, Math.min(44, grid.lane - 4)), 4, { fill: 'ink' })]
    : [-6, 6].map((y) => stroke([end - 8, y], [end, 0], ink));
  const exceptions = exception !== undefined && grid.lane >= 56 && !isStopped ? [exception] : [];
  const exceptionAt = { x: end - 2, y: 19 };
  const exceptionStyle: TextStyle = { ink: 'warn', isBold: true, align: 'end' };
  const backing = {
    x: end - widthOf(exceptions[0] ?? '', exceptionStyle) - 4,
    y: 11,
    width: widthOf(exceptions[0] ?? '', exceptionStyle) + 4,
    height: 16,
  };
  const isBad = hasFailed === true || isStopped !== (isHarmful === true);
  return [
    stroke([grid.names + 4, 0], [end, 0], ink, thicknessOf(lane, grid)),
    ...senderMarks(lane, ink, grid),
    ...ticks,
    ...endCap,
    ...exceptions.flatMap((words) => [
      box(backing, 3, { fill: 'panel' }),
      text(words, exceptionAt, exceptionStyle),
    ]),
    ...endMarks(ends, end + (isStopped ? 14 : 7), isBad ? 'bad' : isHarmful ? 'ok' : 'ink', grid),
  ];
}

/** Selects at most `maxLanes` lanes, preferring those that are rejected or malicious. */
function selectLanes({ gates, lanes }: Gates, maxLanes: number): Lane[] {
  const isPlain = ({ passed, isHarmful }: Lane): number => Number(passed === gates.length && !isHarmful);
  const selected = lanes.toSorted((a, b) => isPlain(a) - isPlain(b)).slice(0, maxLanes);
  return lanes.filter((lane) => selected.includes(lane));
}

/** Draws the sender's input in large type, between the text that surrounds it. */
function quoteMarks(quote: NonNullable<Gates['quote']>, width: number): Mark[] {
  const { title, text: typed, after, isHarmful, isApart } = quote;
  const pad = isApart ? 12 : 2;
  const gap = isApart && quote.before !== '' ? 10 : 0;
  const fit = quote.before
    .split('|')
    .flatMap((before) => ([26, 20, 15] as const).map((size) => ({ before, size })))
    .find(({ before, size }) => widthOf(before + typed + after, { size, isBold: true }) + 60 <= width);
  if (!fit) return [];
  const { before, size } = fit;
  const [textStyle, y] = [{ size, ink: 'ink', isBold: true } as const, 54];
  const [x, textWidth] = [14 + widthOf(before, textStyle) + pad + gap, widthOf(typed, textStyle)];
  const frame = { x: x - pad + 2, y: y - 19, width: textWidth + 2 * pad - 4, height: 38 };
  return [
    box({ x: 0, y: 0, width, height: QUOTE_HEIGHT - 14 }, 10, { fill: 'ground' }),
    ...fitText([title], { x: 14, y: 18 }, width - 28, { size: 15 }),
    ...(isApart ? [box(frame, 8, { stroke: 'acc', fill: 'acc2' })] : []),
    text(before, { x: x - pad - gap, y }, { ...textStyle, align: 'end' }),
    text(typed, { x, y }, { ...textStyle, ink: isApart ? 'ink' : isHarmful ? 'bad' : 'acc' }),
    text(after, { x: x + textWidth + pad, y }, textStyle),
  ].filter((mark) => mark.is !== 'text' || mark.text !== '');
}

/** Draws a post as one segment for each lane that reaches it, so that it crosses no text. */
function postMarks({ isOff }: Gates['gates'][number], laneYs: readonly number[], height: number): Mark[] {
  const paint: Paint = isOff ? MISSING_PAINT : { fill: 'line2' };
  return laneYs.map((y) => {
    const bounds = around({ x: 0, y }, 12, Math.max(0, height - 4));
    return box(isOff ? placeholderBounds(bounds) : bounds, 4, paint);
  });
}

function drawLanes(data: Gates, { width, height }: Size, isFaulty: boolean): Mark[] {
  const { gates } = data;
  const senderWidths = data.lanes.map(({ who, carries = '' }) =>
    width < WIDE_FROM
      ? widthOf(who, SENDER_STYLE)
      : Math.max(
          width >= LARGE_FROM + 200 ? 236 : 132,
          widthOf(who, SENDER_STYLE),
          widthOf(carries, PILL) + 16,
        ),
  );
  const names = Math.min(width / 4, Math.max(48, ...senderWidths));
  const outcomeWidth = width < WIDE_FROM ? Math.max(44, width / 7) : width / 5;
  const pitch = (width - names - outcomeWidth) / Math.max(1, gates.length);
  const callsAt = (gate: number) => (width >= WIDE_FROM && height >= 130 ? gates[gate]?.calls : undefined);
  const xOf = (gate: number): number => {
    const calls = callsAt(gate);
    return calls ? calls.at * (width + 2 * CARD.pad) - CARD.pad - 1 : names + 4 + (gate + 0.5) * pitch;
  };
  // A gate that stands below its arrow is closer to one of its neighbours.
  const gaps = gates.slice(1).map((_, i) => xOf(i + 1) - xOf(i));
  const columns = { width, height, names, pitch: Math.min(pitch, ...gaps), xOf };
  const callLines = gates.flatMap((_, i) => {
    const calls = callsAt(i);
    return calls && !isFaulty
      ? stroke([xOf(i), -6], [xOf(i), -CARD.head], calls.isFlood ? 'bad' : 'acc', calls.isFlood ? 9 : 2)
      : [];
  });
  const [titles, top] = headerMarks(data, columns);
  const lanes = selectLanes(data, Math.max(0, Math.floor((height - top) / LANE.least)));
  const grid = { ...columns, lane: Math.min(LANE.most, (height - top) / Math.max(1, lanes.length)) };
  const yOf = (i: number): number => top + (i + 0.5) * grid.lane;
  const posts = gates.map((gate, at) => {
    const laneYs = lanes.flatMap(({ passed }, i) => (passed >= at ? [yOf(i)] : []));
    const marks = postMarks(gate, lanes.length > 0 ? laneYs : [yOf(0)], grid.lane);
    return group(gate.name, { x: grid.xOf(at), y: 0 }, marks);
  });
  const rows = lanes.map((lane, i) => group(`lane ${i}`, { x: 0, y: yOf(i) }, laneMarks(lane, data, grid)));
  return [...callLines, ...titles, ...posts, ...rows];
}

function draw(data: Gates, { width, height, isFaulty = false }: DrawContext<Gates>): Mark[] {
  const quote =
    data.quote && height >= QUOTE_HEIGHT + (data.table ? 110 : 140) ? quoteMarks(data.quote, width) : [];
  const y = quote.length > 0 ? QUOTE_HEIGHT : 0;
  const rest = { width, height: height - y };
  return [
    ...quote,
    group('lanes', { x: 0, y }, data.table ? tableMarks(data.table, rest) : drawLanes(data, rest, isFaulty)),
  ];
}

function describe({ gates, lanes, table }: Gates): string[] {
  if (table?.rows.length === 0) return [table.title, table.empty];
  if (table)
    return [table.title, ...table.rows.map(({ cells, says }) => [...cells, says.split('|')[0]].join(', '))];
  const names = gates.map(({ name, isOff }) => `${name.split('|')[0] ?? ''}${isOff ? ' (off)' : ''}`);
  return [
    `Checks in their order: ${names.join(', ')}`,
    ...lanes.map(({ who, small, carries, passed, ends }) =>
      [who, small, carries, passed < names.length ? `stopped at ${names[passed] ?? ''}` : 'passes', ends[0]]
        .filter(Boolean)
        .join(', '),
    ),
  ];
}

export const drawer: WidgetRenderer<WidgetData<'gates'>> = {
  widthNeeds: () => ({ least: 300, grows: 3 }),
  draw,
  describe,
};
