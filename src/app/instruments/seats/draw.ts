/** Seats: the workers at the right, each with the request that it has, and their queue at the left. */
import type { Box } from '../../canvas/geometry';
import { formatNumber, formatSince } from '../../format';
import type { Drawer, Named, Place } from '../drawers';
import { around, box, group, ORIGIN, type Mark } from '../marks';
import { inkOf, pieceMarks } from '../signs';
import { fitted, NO_BREAK, paragraph } from '../type';
import { queueMarks, queueWords } from './queue';

type Seats = Named<'seats'>;
type Seat = Seats['seats'][number];

const SEAT = { alone: 104, most: 72, gap: 6, withWords: 54 };

/** The number of seats in a row at which they are largest, and the distance between their middles. */
function gridOf(
  count: number,
  { width, height }: Pick<Box, 'width' | 'height'>,
): { across: number; pitch: number } {
  const most = (count === 1 ? SEAT.alone : SEAT.most) + SEAT.gap;
  const pitchOf = (across: number): number =>
    Math.min(most, width / across, height / Math.ceil(count / across));
  const across = Array.from({ length: count }, (_, i) => i + 1).reduce(
    (best, one) => (pitchOf(one) > pitchOf(best) ? one : best),
    1,
  );
  return { across, pitch: pitchOf(across) };
}

function seatMarks(seat: Seat, size: number, nowUs: number): Mark[] {
  const [place, radius] = [around(ORIGIN, size), size / 6];
  if (!seat) return [box(place, radius, { stroke: 'link', thick: 1 })];
  const ink = inkOf(seat);
  const frame = box(place, radius, { fill: ink, tint: 0.16, stroke: ink, thick: 2 });
  if (seat.waitsFor === undefined || size < SEAT.withWords)
    return [frame, ...pieceMarks(seat, Math.max(Math.min(size - 6, 20), size * 0.52), size - 6)];
  const type = { ink: 'ink', isBold: true, align: 'middle' } as const;
  return [
    frame,
    ...fitted([seat.waitsFor], { x: 0, y: -9 }, size - 4, { ...type, ink }),
    ...fitted([formatSince(nowUs - seat.sinceUs)], { x: 0, y: 10 }, size - 4, type),
  ];
}

function titlesOf({ word, count, taken }: Seats): string[] {
  const busy = `${formatNumber(taken)} of ${formatNumber(count)}`;
  return count === 1 ? [`1 ${word}`] : [`${busy} ${word}s busy`, `${busy} busy`, busy];
}

function draw(data: Seats, { width, height, nowUs }: Place<Seats>): Mark[] {
  const { seats, queue } = data;
  const hasQueue = queue.limit !== 0 || queue.length > 0;
  const lines = height >= 200 ? 2 : height >= 70 ? 1 : 0;
  const top = lines * 24 + (lines > 0 ? 6 : 0);
  const { across, pitch } = gridOf(seats.length, {
    width: hasQueue ? width * (seats.length > 1 ? 0.5 : 0.3) : width,
    height: height - top,
  });
  const grid = { width: across * pitch, height: Math.ceil(seats.length / across) * pitch };
  const block = hasQueue ? Math.max(grid.width, Math.min(width * 0.3, 96)) : width;
  const middleX = width - block / 2;
  const y = top + (height - top - grid.height) / (seats.length === 1 && lines > 1 ? 1.25 : 2);
  const drawn = seats.map((seat, i) => {
    const at = {
      x: middleX - grid.width / 2 + ((i % across) + 0.5) * pitch,
      y: y + (Math.floor(i / across) + 0.5) * pitch,
    };
    return group(`seat ${String(i)}`, at, seatMarks(seat, pitch - Math.min(SEAT.gap, pitch / 5), nowUs));
  });
  const goneAtUs = seats.length === 1 && lines > 1 ? seats[0]?.goneAtUs : undefined;
  const left = `its caller left ${formatSince(nowUs - (goneAtUs ?? 0)).replace(' ', NO_BREAK)} ago`;
  const note =
    goneAtUs === undefined
      ? []
      : paragraph(left, { x: middleX, y: y - 26 }, block, 2, { ink: 'bad', align: 'middle' });
  const titleAt = { x: middleX, y: y - 12 - (note.length > 0 ? 34 : 0) };
  const title =
    lines > 0
      ? fitted(titlesOf(data), titleAt, block, { size: 15, ink: 'ink', isBold: true, align: 'middle' })
      : [];
  if (!hasQueue) return [...title, ...note, ...drawn];
  const room = { x: 0, y: top, width: width - block - 8, height: height - top };
  return [
    ...queueMarks(queue, room, middleX - grid.width / 2 - 14),
    ...(lines > 0 ? queueWords(queue, { ...room, y: 0 }, lines) : []),
    ...title,
    ...note,
    ...drawn,
  ];
}

export const drawer: Drawer<Seats> = {
  wants: () => ({ least: 190, grows: 1 }),
  draw,
  say: (data, nowUs) => [
    `${formatNumber(data.taken)} of ${formatNumber(data.count)} ${data.word}s are busy. ` +
      `In the queue: ${formatNumber(data.queue.length)}, of which ${formatNumber(data.queue.gone)} have no caller any more.`,
    ...data.seats.flatMap((seat, i) => {
      if (!seat) return [];
      const does = seat.waitsFor === undefined ? 'has worked' : `has waited for ${seat.waitsFor}`;
      const whom = seat.look === 'gone' ? ', for a caller who has given up' : '';
      return `The ${data.word} ${String(i + 1)} ${does} for ${formatSince(nowUs - seat.sinceUs)}${whom}.`;
    }),
  ],
};
