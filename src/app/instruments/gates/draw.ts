/** Gates: posts in the order of the checks, and a lane for each sender that ends where it is refused. */
import type { Size } from '../../charts/use-size';
import type { Drawer, Named } from '../drawers';
import {
  around,
  box,
  disc,
  group,
  line,
  ORIGIN,
  text,
  type Ink,
  type Leg,
  type Mark,
  type Type,
} from '../marks';
import { tick } from '../signs';
import { fitted, paragraph, widthOf } from '../type';

type Gates = Named<'gates'>;
type Lane = Gates['lanes'][number];

const LANE = { least: 26, withPill: 46, most: 84 };
const WHO: Type = { size: 15, isBold: true };
const PILL: Type = { size: 14, ink: 'on-acc', isBold: true, align: 'middle' };
/** From this width on a lane shows what it carries. */
const WIDE = 520;

interface Grid extends Size {
  /** The width of the names, the distance of the posts, and the height of a lane. */
  names: number;
  pitch: number;
  lane: number;
  xOf: (gate: number) => number;
}

const stroke = (from: Leg, to: Leg, ink: Ink, thick = 2): Mark => line([from, to], { stroke: ink, thick });

/** The names above the posts: in one row where all fit, or else in two by turns. */
function heads({ gates }: Gates, { pitch, xOf, width, height }: Omit<Grid, 'lane'>): [Mark[], number] {
  const fits = (size: number): boolean =>
    gates.every(({ name }) =>
      name.split('|').some((one) => widthOf(one, { size, isBold: true }) <= pitch - 4),
    );
  const size = [15, 13].find(fits);
  const hasHints = size !== undefined && height >= 130;
  const marks = gates.flatMap(({ name, hint, isOff }, i) => {
    const [x, ink] = [xOf(i), isOff ? ('you' as const) : ('ink' as const)];
    const room = Math.min((size ? pitch : 2 * pitch) - 3, 2 * (width - x));
    const at = { x, y: 9 + (size ? 0 : (i % 2) * 15) };
    const under: Type = isOff ? { size: 15, ink, isBold: true } : { size: 12 };
    return [
      ...fitted(name.split('|'), at, room, { size: size ?? 12, ink, isBold: true, align: 'middle' }),
      ...(hasHints
        ? fitted([isOff ? 'off' : (hint ?? '')], { x, y: 27 }, room, { ...under, align: 'middle' })
        : []),
    ];
  });
  return [marks, hasHints ? 40 : size ? 20 : 34];
}

/** The name of the sender. Where there is room, it stands above a pill with what the sender carries. */
function senderMarks({ who, small = '', carries }: Lane, ink: Ink, { names, lane }: Grid): Mark[] {
  const [wide, name] = [widthOf(carries ?? '', PILL) + 16, widthOf(who, WHO) + 6];
  if (carries && wide <= names && lane >= LANE.withPill)
    return [
      stroke([wide, 0], [names + 4, 0], ink),
      box({ x: 0, y: -11, width: wide, height: 22 }, 11, { fill: ink }),
      text(carries, { x: wide / 2, y: 0 }, PILL),
      ...fitted([who], { x: 0, y: -21 }, names, { ...WHO, ink }),
      ...fitted([small], { x: name, y: -21 }, names - name, { size: 15, ink: 'ink' }),
    ];
  const below = lane >= 36 ? fitted([small], { x: 0, y: 9 }, names - 4) : [];
  const from = Math.max(name, widthOf(small) + 6);
  return [
    ...(from < names ? [stroke([from, 0], [names + 4, 0], ink)] : []),
    ...fitted([who], { x: 0, y: below.length > 0 ? -8 : 0 }, names, { ...WHO, ink }),
    ...below,
  ];
}

/** The words at the end of a lane, on a plate that covers the posts behind them. */
function endMarks(ends: readonly string[], x: number, ink: Ink, { width, lane }: Grid): Mark[] {
  const type: Type = { size: 15, ink, isBold: true };
  for (const words of ends) {
    const lines = paragraph(words, { x, y: 0 }, width - x, lane >= 40 ? 2 : 1, type);
    if (lines.length === 0) continue;
    const [wide, up] = [Math.max(...lines.map((one) => widthOf(one.text, type))), (lines.length - 1) * 9];
    const plate = { x: x - 3, y: -up - 11, width: wide + 3, height: 2 * up + 22 };
    return [box(plate, 4, { fill: 'panel' }), ...lines.map((one) => ({ ...one, y: one.y - up }))];
  }
  return [];
}

function laneMarks(lane: Lane, { gates }: Gates, grid: Grid): Mark[] {
  const { passed, skips = [], isHarmful, exception, ends, hasFailed } = lane;
  const { xOf } = grid;
  const [ink, isStopped] = [isHarmful ? ('bad' as const) : ('acc' as const), passed < gates.length];
  const end = isStopped ? xOf(passed) : xOf(gates.length - 1) + 22;
  const ticks = gates.slice(0, passed).flatMap(({ isOff }, i) => {
    const at = { x: xOf(i), y: 0 };
    return isOff || skips.includes(i)
      ? []
      : [disc(at, 11, { fill: 'panel', stroke: ink, thick: 2 }), tick(at, ink)];
  });
  const last = isStopped
    ? [box(around({ x: end, y: 0 }, 12, Math.min(44, grid.lane - 4)), 4, { fill: 'ink' })]
    : [-6, 6].map((y) => stroke([end - 8, y], [end, 0], ink));
  const why = exception !== undefined && grid.lane >= 56 && !isStopped ? [exception] : [];
  const whyAt = { x: end - 2, y: 19 };
  const whyType: Type = { ink: 'warn', isBold: true, align: 'end' };
  const plate = {
    x: end - widthOf(why[0] ?? '', whyType) - 4,
    y: 11,
    width: widthOf(why[0] ?? '', whyType) + 4,
    height: 16,
  };
  const isBad = hasFailed === true || isStopped !== (isHarmful === true);
  return [
    stroke([grid.names + 4, 0], [end, 0], ink, isHarmful ? 3 : 2),
    ...senderMarks(lane, ink, grid),
    ...ticks,
    ...last,
    ...why.flatMap((words) => [box(plate, 3, { fill: 'panel' }), text(words, whyAt, whyType)]),
    ...endMarks(ends, end + (isStopped ? 14 : 7), isBad ? 'bad' : isHarmful ? 'ok' : 'ink', grid),
  ];
}

/** Where room is short, the lanes that are refused or do harm stay. */
function chosen({ gates, lanes }: Gates, most: number): Lane[] {
  const isPlain = ({ passed, isHarmful }: Lane): number => Number(passed === gates.length && !isHarmful);
  const kept = lanes.toSorted((a, b) => isPlain(a) - isPlain(b)).slice(0, most);
  return lanes.filter((lane) => kept.includes(lane));
}

function draw(data: Gates, { width, height }: Size): Mark[] {
  const { gates } = data;
  const wanted = data.lanes.map(({ who, carries = '' }) =>
    width < WIDE ? widthOf(who, WHO) : Math.max(96, widthOf(who, WHO), widthOf(carries, PILL) + 16),
  );
  const names = Math.min(width / 4, Math.max(48, ...wanted));
  const pitch = (width - names - Math.max(44, Math.min(96, width / 7))) / Math.max(1, gates.length);
  const across = { width, height, names, pitch, xOf: (gate: number) => names + 4 + (gate + 0.5) * pitch };
  const [titles, top] = heads(data, across);
  const lanes = chosen(data, Math.max(0, Math.floor((height - top) / LANE.least)));
  const grid = { ...across, lane: Math.min(LANE.most, (height - top) / Math.max(1, lanes.length)) };
  const first =
    top + (height - top - (lanes.length - 1) * grid.lane) / 2 + (grid.lane >= LANE.withPill ? 3 : 0);
  const posts = gates.map(({ name, isOff }, i) =>
    group(name, { x: grid.xOf(i), y: top }, [
      box(
        { ...ORIGIN, x: -6, width: 12, height: Math.max(0, height - top - 1) },
        4,
        isOff ? { stroke: 'you', dash: [6, 5], thick: 2 } : { fill: 'line2' },
      ),
    ]),
  );
  const rows = lanes.map((lane, i) =>
    group(`lane ${String(i)}`, { x: 0, y: first + i * grid.lane }, laneMarks(lane, data, grid)),
  );
  return [...titles, ...posts, ...rows];
}

function say({ gates, lanes }: Gates): string[] {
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

export const drawer: Drawer<Named<'gates'>> = { wants: () => ({ least: 300, grows: 3 }), draw, say };
