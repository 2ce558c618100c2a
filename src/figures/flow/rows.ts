/** The rows inside a node of a flow. Their heights follow from the figure alone, so nothing moves as the run plays. */
import { around, box, flattenMarks, outline, text, type Mark } from '../../drawing/widgets/marks';
import type { Cell, FigureView, NodeReading, Place } from '../../scenario/lab/story-figure';
import { widthOf } from '../../drawing/text/text-width';
import { inkOf } from '../readings';
import { dot, lookMarks, LOOKS, RADIUS, ring, type Point } from './looks';
import type { Inside, Token } from './scene';

export interface Seen {
  node: NodeReading;
  view: FigureView;
  inside: Inside;
  /** The share of its bar or ring. */
  gauge: number | null;
}

export interface Row {
  height: number;
  /** It shows what is on disk, and so keeps its colours while the node is down. */
  isDurable?: boolean;
  /** From 0, 0. */
  draw: (seen: Seen) => Mark[];
}

const PITCH = { queue: 17, worker: 30, backoff: 22 };
const CELL = { width: 24, height: 24, gap: 3 };
const WELL = 13;
const COUNT_STYLE = { size: 13, isBold: true, ink: 'ink', align: 'middle' } as const;

const inkOfToken = ({ look, colour }: Token) => (colour === undefined ? LOOKS[look].ink : inkOf(colour));

/** The width in which the dots and cells of a place need no further lines, as far as that is a good shape. */
export function naturalWidth({ workers = 0, queue = 0, backoffs = 0, cells }: Place): number {
  return Math.max(
    Math.min(workers, 4) * PITCH.worker + Math.min(queue, 10) * PITCH.queue + (queue > 0 ? 4 : 0),
    Math.min(backoffs, 5) * PITCH.backoff,
    cells ? cells.most * ((cells.width ?? CELL.width) + CELL.gap) - CELL.gap : 0,
  );
}

/** Places for `count` things, in centred lines. */
function grid(count: number, pitch: number, width: number) {
  const columns = Math.max(1, Math.min(count, Math.floor(width / pitch)));
  const left = (width - columns * pitch) / 2;
  return {
    columns,
    height: Math.ceil(count / columns) * pitch,
    at: (i: number): Point => ({
      x: left + ((i % columns) + 0.5) * pitch,
      y: (Math.floor(i / columns) + 0.5) * pitch,
    }),
  };
}

/** What has no place is counted in the last two places. */
function overflow(count: number, places: number, at: (i: number) => Point): [shown: number, marks: Mark[]] {
  if (count <= places) return [places, []];
  const shown = Math.max(0, places - 2);
  const [a, b] = [at(shown), at(places - 1)];
  return [
    shown,
    [text(`+${count - shown}`, { x: a.y === b.y ? (a.x + b.x) / 2 : b.x, y: b.y }, COUNT_STYLE)],
  ];
}

function workersRow(count: number, width: number): Row {
  const { height, at } = grid(count, PITCH.worker, width);
  const draw = ({ inside }: Seen): Mark[] =>
    Array.from({ length: count }, (_, i) => {
      const token = inside.workers.at(i);
      if (token === undefined && inside.workers.length > 0) return [];
      const work = token
        ? lookMarks(token.look, at(i), 2 + 9 * Math.sqrt(token.left), inkOfToken(token))
        : [];
      return [dot(at(i), WELL, 'line2'), dot(at(i), WELL - 1.5, 'panel'), ...work];
    }).flat();
  return { height, draw };
}

/** The head of the queue is at the right, next to the workers. */
function queueRow(places: number, width: number): Row {
  const { height, at: fromLeft } = grid(places, PITCH.queue, width);
  const at = (i: number): Point => ({ x: width - fromLeft(i).x, y: fromLeft(i).y });
  const draw = ({ node, inside: { queue, queued, shift } }: Seen): Mark[] => {
    const [shown, count] = overflow(queued, places, at);
    const capacity = Number(node.params.queueCapacity ?? places);
    const free = Array.from({ length: Math.min(shown, capacity) }, (_, i) => dot(at(i), 2, 'line2'));
    const waiting = queue.slice(0, shown).flatMap((token, i) => {
      const moves = i + 1 < shown && at(i + 1).y === at(i).y;
      const x = at(i).x - (moves ? shift * shift * PITCH.queue : 0);
      return lookMarks(token.look, { x, y: at(i).y }, RADIUS, inkOfToken(token));
    });
    return [...free, ...waiting, ...count];
  };
  return { height, draw };
}

function stationRows({ workers = 0, queue = 0 }: Place, width: number): Row[] {
  const rest = width - workers * PITCH.worker - 4;
  if (workers === 0 || queue === 0 || rest < Math.min(queue, 4) * PITCH.queue)
    return [...(workers ? [workersRow(workers, width)] : []), ...(queue ? [queueRow(queue, width)] : [])];
  const [left, right] = [queueRow(queue, rest), workersRow(workers, workers * PITCH.worker)];
  const height = Math.max(left.height, right.height);
  const draw = (seen: Seen): Mark[] => [
    ...flattenMarks(left.draw(seen), { x: 0, y: (height - left.height) / 2 }),
    ...flattenMarks(right.draw(seen), { x: rest + 4, y: (height - right.height) / 2 }),
  ];
  return [{ height, draw }];
}

function backoffsRow(places: number, width: number): Row {
  const { height, at } = grid(places, PITCH.backoff, width);
  const draw = ({ inside: { backoffs } }: Seen): Mark[] => {
    const [shown, count] = overflow(backoffs.length, places, at);
    const waits = Array.from({ length: shown }, (_, i) => {
      const left = backoffs.at(i)?.left;
      return left === undefined
        ? [dot(at(i), 2, 'line2')]
        : [ring(at(i), 8, left, 'warn', 2.5), dot(at(i), 3.5, 'warn')];
    });
    return [...waits.flat(), ...count];
  };
  return { height, draw };
}

function gaugeRow(width: number): Row {
  const bar = (share: number, fill: 'line2' | 'acc'): Mark =>
    box({ x: 0, y: 2, width: width * share, height: 6 }, 3, { fill });
  return { height: 10, draw: ({ gauge }) => [bar(1, 'line2'), ...(gauge ? [bar(gauge, 'acc')] : [])] };
}

function cellMarks({ text: words = '', colour = 'calm', isHollow, pointer }: Cell, at: Point, width: number) {
  const ink = inkOf(colour);
  const style = { ...COUNT_STYLE, ink: isHollow ? ink : 'on-acc' } as const;
  const body = isHollow
    ? box(around(at, width - 1.5, CELL.height - 1.5), 5, { stroke: ink, fill: 'panel' })
    : box(around(at, width, CELL.height), 5, { fill: ink });
  const tip = at.y + CELL.height / 2 + 2;
  const corners = [[at.x, tip] as const, [at.x + 5, tip + 7] as const, [at.x - 5, tip + 7] as const];
  return [
    body,
    ...(words !== '' && widthOf(words, style) <= width ? [text(words, at, style)] : []),
    ...(pointer === undefined ? [] : [outline(corners, { fill: inkOf(pointer) })]),
  ];
}

function cellsRow(row: NonNullable<Place['cells']>, width: number): Row {
  const { most, width: each = CELL.width, wraps, lineGap = CELL.gap, read } = row;
  const { columns, at: inGrid } = grid(most, each + CELL.gap, width + CELL.gap);
  const count = wraps ? most : columns;
  const topOf = (i: number): number => Math.floor(i / columns) * (CELL.height + lineGap);
  const at = (i: number): Point => ({ x: inGrid(i).x - CELL.gap / 2, y: topOf(i) + CELL.height / 2 + 1 });
  const draw = ({ node, view }: Seen): Mark[] => {
    const cells = read(node, view).slice(-count);
    return Array.from({ length: count }, (_, i) =>
      i < cells.length
        ? cellMarks(cells[i], at(i), each)
        : box(around(at(i), each, CELL.height), 5, { fill: 'line', tint: 0.7 }),
    ).flat();
  };
  return { height: topOf(count - 1) + CELL.height + 4, isDurable: true, draw };
}

export function lineRows({ lines = [] }: Place, width: number): Row[] {
  return lines.map((read) => ({
    height: 15,
    draw({ node, view }) {
      const said = read(node, view);
      const { text: words, colour, isLarge } = typeof said === 'string' ? { text: said } : said;
      const plain = isLarge ? 'ink' : 'ink2';
      const style = {
        size: isLarge ? 17 : 13,
        isBold: isLarge ?? colour !== undefined,
        ink: colour === undefined ? plain : inkOf(colour),
        align: 'middle',
      } as const;
      if (words === '') return [];
      const at = { x: width / 2, y: 7.5 };
      // As text alone, `warn` looks like `bad` in the light theme.
      const ground = box(around(at, widthOf(words, style) + 6, 17), 4, { fill: 'warn', tint: 0.22 });
      return [...(colour === 'warn' && node.isUp ? [ground] : []), text(words, at, style)];
    },
  }));
}

/** All rows but the lines of text. */
export function drawnRows(place: Place, width: number): Row[] {
  const { backoffs, gauge, cells, isRound } = place;
  const rows = stationRows(place, width);
  if (backoffs) rows.push(backoffsRow(backoffs, width));
  if (gauge && !isRound) rows.push(gaugeRow(width));
  if (cells) rows.push(cellsRow(cells, width));
  return rows;
}
