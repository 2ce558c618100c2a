/** Lays out the workers of a pool (`seats`) in a grid. A bulkhead is drawn as a wall around some of them. */
import type { Box } from '../../canvas/geometry';
import type { Size } from '../../../../ui/use-size';
import { formatSince } from '../../../../ui/format';
import type { WidgetData } from '../renderers';
import { around, box, group, ORIGIN, type Mark, type TextStyle } from '../marks';
import { inkOf, itemMarks } from '../signs';
import { fitText } from '../text';

type Seats = WidgetData<'seats'>;
type Seat = Seats['seats'][number];

/** The maximum size of a single worker and of one of many, and the sizes from which its time and label fit. */
const SEAT = { alone: 104, most: 72, gap: 6, withTime: 34, withWords: 54 };
/** The space that a wall needs for its padding, and for its label above. */
const WALL = { pad: 5, words: 24 };

/** From this utilisation on, the pool counts as exhausted. */
export const EXHAUSTED_UTILISATION = 0.85;

export interface Grid extends Size {
  /** The height of the wall; 0 where none is drawn. */
  walled: number;
  /** Draws the grid with its top left corner at a point. */
  at: (x: number, y: number) => Mark[];
}

function seatMarks(seat: Seat, size: number, nowUs: number, isExhausted: boolean): Mark[] {
  const [place, radius] = [around(ORIGIN, size), size / 6];
  if (!seat) return [box(place, radius, { stroke: 'link', thick: 1 })];
  const isStuck =
    isExhausted && seat.waitsFor !== undefined && seat.who === undefined && seat.look === 'asks';
  const ink = isStuck ? 'warn' : inkOf(seat);
  const frame = box(place, radius, { fill: ink, tint: 0.16, stroke: ink, thick: 2 });
  const label =
    seat.who === undefined || (seat.waitsFor === undefined && size < SEAT.withWords)
      ? seat.waitsFor
      : seat.text;
  if (label === undefined && seat.text === '' && seat.look === 'asks' && size >= SEAT.withWords)
    return [frame, ...fitText(['busy'], ORIGIN, size - 4, { ink, isBold: true, align: 'middle' })];
  if (label === undefined || size < SEAT.withTime) {
    const item = isStuck ? { ...seat, look: 'repeat' as const } : seat;
    const high = Math.max(Math.min(size - 6, 20), size * (seat.text.length > 1 ? 0.36 : 0.52));
    return [frame, ...itemMarks(item, high, size + 2)];
  }
  const textStyle = { ink: 'ink', isBold: true, align: 'middle' } as const;
  const name =
    size >= SEAT.withWords
      ? fitText([label], { x: 0, y: -9 }, size - 4, {
          ...textStyle,
          ink,
        })
      : [];
  const since = { x: 0, y: name.length > 0 ? 10 : 0 };
  return [
    frame,
    ...name,
    ...fitText([formatSince(nowUs - seat.sinceUs)], since, size - 2, {
      ...textStyle,
      size: size < 44 ? 12 : 13,
    }),
  ];
}

/** Splits the workers into those inside the bulkhead and the rest. The inner block shrinks if the rest need more. */
function blocksOf({ seats, wall }: Seats): (readonly Seat[])[] {
  if (typeof wall !== 'object' || wall.seats >= seats.length) return [seats];
  const waiting = seats.filter((seat) => seat?.waitsFor === wall.around);
  // Other requests of the same sender belong inside too: they are about to wait, or have just finished waiting.
  const alike = seats.filter(
    (seat) => seat?.who !== undefined && seat.who === wall.sender?.who && !waiting.includes(seat),
  );
  const within = [...waiting, ...alike].slice(0, wall.seats);
  const others = seats.filter((seat) => seat !== null && !within.includes(seat));
  const size = Math.min(wall.seats, seats.length - others.length);
  const filled = (some: readonly Seat[], length: number): Seat[] =>
    Array.from({ length }, (_, i) => some[i] ?? null);
  return [filled(within, size), filled(others, seats.length - size)];
}

function wallMarks({ wall, word, seats }: Seats, walled: Box, below: number): Mark[] {
  if (wall === undefined) return [];
  const textStyle: TextStyle = {
    isBold: true,
    size: 15,
    align: 'middle',
    ink: wall === 'none' ? 'you' : 'ink',
  };
  const [x, room] = [walled.x + walled.width / 2, walled.width - 4];
  const wordings =
    wall === 'none'
      ? ['no bulkhead: one pool for all', 'no bulkhead']
      : [
          `bulkhead: at most ${wall.seats} for ${wall.around}`,
          `at most ${wall.seats} for ${wall.around}`,
          'bulkhead',
        ];
  const rest =
    wall === 'none' || wall.seats >= seats.length ? [] : [`${word}s left for the others`, 'for the others'];
  return [
    box(
      walled,
      12,
      wall === 'none' ? { stroke: 'you', thick: 2, dash: [6, 6] } : { stroke: 'ink', thick: 3 },
    ),
    ...fitText(wordings, { x, y: walled.y + 15 }, room, textStyle),
    ...fitText(rest, { x, y: below + 13 }, room, textStyle),
  ];
}

/** Chooses the number of columns that makes the workers largest, with a preference for full rows. */
export function gridOf(data: Seats, room: Size, nowUs: number): Grid {
  const hasWall = data.wall !== undefined && room.height >= 130;
  const blocks = hasWall ? blocksOf(data) : [data.seats];
  const [pad, words] = hasWall ? [WALL.pad, WALL.words] : [0, 0];
  const { length } = data.seats;
  const rowsOf = (across: number): number =>
    blocks.reduce((sum, block) => sum + Math.ceil(block.length / across), 0);
  const extra = blocks.length * words + 2 * pad;
  const pitchOf = (across: number): number =>
    Math.min(
      (length === 1 ? SEAT.alone : SEAT.most) + SEAT.gap,
      (room.width - 2 * pad) / across,
      (room.height - extra) / rowsOf(across),
    );
  const scoreOf = (across: number): number =>
    pitchOf(across) * (rowsOf(across) * across === length ? 1.15 : 1);
  const across = Array.from({ length }, (_, i) => i + 1).reduce(
    (best, one) => (scoreOf(one) > scoreOf(best) ? one : best),
    1,
  );
  const pitch = pitchOf(across);
  const [width, size] = [across * pitch + 2 * pad, pitch - Math.min(SEAT.gap, pitch / 5)];
  const firstHeight = Math.ceil((blocks[0]?.length ?? 0) / across) * pitch + words + 2 * pad;
  const at = (x: number, y: number): Mark[] => [
    ...(hasWall ? wallMarks(data, { x, y, width, height: firstHeight }, y + firstHeight) : []),
    ...blocks.flatMap((block, b) =>
      block.map((seat, i) => {
        const top = y + words + (b > 0 ? firstHeight : pad);
        const middle = {
          x: x + pad + ((i % across) + 0.5) * pitch,
          y: top + (Math.floor(i / across) + 0.5) * pitch,
        };
        return group(
          `seat ${b} ${i}`,
          middle,
          seatMarks(seat, size, nowUs, data.taken >= EXHAUSTED_UTILISATION * data.count),
        );
      }),
    ),
  ];
  return { width, height: rowsOf(across) * pitch + extra, walled: hasWall ? firstHeight : 0, at };
}
