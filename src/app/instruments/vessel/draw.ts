/** Vessel: pieces lie from the floor up, and free places are dots, so that empty looks empty. */
import type { Box, Point } from '../../canvas/geometry';
import { formatNumber } from '../../format';
import type { Drawer, Named, Place } from '../drawers';
import { box, disc, group, line, ORIGIN, type Leg, type Mark, type Paint } from '../marks';
import { pieceMarks } from '../signs';
import { fitted, paragraph, saidMarks, saidWidth } from '../type';

type Vessel = Named<'vessel'>;

/** More pieces are drawn as a level. */
const MOST_PIECES = 40;
const CELL = { least: 13, most: 34 };

function wall({ x, y, width, height }: Box, paint: Paint): Mark {
  const [right, bottom, r] = [x + width, y + height, Math.min(12, height / 2)];
  const legs: Leg[] = [
    [x, y],
    [x, bottom - r],
    [x, bottom - r / 2, x + r / 2, bottom, x + r, bottom],
    [right - r, bottom],
    [right - r / 2, bottom, right, bottom - r / 2, right, bottom - r],
    [right, y],
  ];
  return line(legs, paint);
}

/** The middles of so many places, from the floor up, and their size; null when they would be too small. */
function placesIn({ x, y, width, height }: Box, count: number): { middles: Point[]; cell: number } | null {
  const cellOf = (across: number): number =>
    Math.min(CELL.most, width / across, height / Math.ceil(count / across));
  const across = [1, 2, 3, 4, 5, 6, 8, 10].reduce((best, one) => (cellOf(one) > cellOf(best) ? one : best));
  const cell = cellOf(across);
  if (count > MOST_PIECES || cell < CELL.least) return null;
  const middles = Array.from({ length: count }, (_, i) => ({
    x: x + ((i % across) + 0.5) * (width / across),
    y: y + height - (Math.floor(i / across) + 0.5) * cell,
  }));
  return { middles, cell };
}

function token(radius: number, share: number): Mark[] {
  if (share >= 1)
    return [disc(ORIGIN, radius, { fill: 'acc' }), disc(ORIGIN, radius * 0.58, { stroke: 'acc2', thick: 1 })];
  return [
    disc(ORIGIN, radius, { stroke: 'acc', thick: 1, dash: [2, 3] }),
    disc(ORIGIN, radius * Math.sqrt(share), { fill: 'acc', tint: 0.45 }),
  ];
}

function content({ level, limit, holds, items = [] }: Vessel, inner: Box): Mark[] {
  const top = limit ?? Math.max(MOST_PIECES, level);
  const places = placesIn(inner, Math.ceil(Math.max(top, level)));
  if (!places) {
    const height = level > 0 ? Math.max(3, (inner.height * Math.min(level, top)) / top) : 0;
    return [box({ ...inner, y: inner.y + inner.height - height, height }, 6, { fill: 'acc', tint: 0.8 })];
  }
  const { middles, cell } = places;
  const free = middles.slice(Math.ceil(level)).flatMap(({ x, y }) => [x, y]);
  const pieces = middles.slice(0, Math.ceil(level)).map((middle, i) => {
    const item = holds === 'items' ? items[i] : undefined;
    const marks = item ? pieceMarks(item, cell - 4, cell) : token(cell / 2 - 3, level - i);
    return group(item?.id ?? i, middle, marks);
  });
  return [{ is: 'dots', places: free, radius: 1.5, fill: 'link' }, ...pieces];
}

function tap({ x, y }: Point): Mark {
  const legs: Leg[] = [
    [x - 22, y],
    [x - 6, y],
    [x - 2, y, x, y + 2, x, y + 6],
    [x, y + 9],
  ];
  return line(legs, { stroke: 'ink3', thick: 6 });
}

function isOutOfReserve({ holds, level, limit }: Vessel): boolean {
  return holds === 'tokens' ? level < 1 : limit !== null && level >= limit;
}

function draw(data: Vessel, { width, height }: Place<Vessel>): Mark[] {
  const { name, isOff, level, limit, refill, drain } = data;
  const middle = width / 2;
  const isHigh = height >= 250;
  const [above, below] = [isHigh ? 58 : 0, isHigh ? 62 : 42];
  const size = { width: Math.min(width - 6, 96), height: Math.min(184, height - above - below) };
  const top = above + (height - above - below - size.height) / 2;
  const body = { x: middle - size.width / 2, y: top, ...size };
  const centred = { align: 'middle' } as const;
  if (isOff) {
    const type = { ...centred, ink: 'you', size: 15, isBold: true } as const;
    const words = paragraph(
      `no ${name}`,
      { x: middle, y: top + size.height / 2 - 9 },
      size.width - 8,
      3,
      type,
    );
    return [wall(body, { stroke: 'you', thick: 2, dash: [6, 6] }), ...words];
  }
  const isOut = isOutOfReserve(data);
  const floor = top + size.height;
  const said = {
    value: Math.floor(level),
    says: limit === null ? '' : `of ${formatNumber(limit)}`,
    stress: isOut ? 'warns' : 'calm',
  } as const;
  const inner = { x: body.x + 6, y: top + 2, width: size.width - 12, height: size.height - 8 };
  const small = { ...centred, size: 12 };
  return [
    ...(isHigh && refill
      ? [...paragraph(refill, { x: middle, y: top - 50 }, width, 2, small), tap({ x: middle, y: top - 16 })]
      : []),
    wall(body, { stroke: isOut ? 'warn' : 'ink3', thick: 2.5 }),
    ...content(data, inner),
    ...(saidWidth(said, 20) <= width ? saidMarks(said, { x: middle, y: floor + 16 }, 20, 'middle') : []),
    ...fitted([name], { x: middle, y: floor + 35 }, width, {
      ...centred,
      ink: 'ink',
      isBold: true,
      size: isHigh ? 15 : 13,
    }),
    ...(isHigh && drain ? fitted([drain], { x: middle, y: floor + 53 }, width, small) : []),
  ];
}

export const drawer: Drawer<Vessel> = {
  wants: (_, height) => ({ least: height >= 250 ? 112 : 86, grows: 0 }),
  draw,
  say: ({ name, isOff, level, limit, holds }) => {
    const of = limit === null ? '' : ` of ${formatNumber(limit)}`;
    return [
      isOff ? `There is no ${name}.` : `The ${name} has ${formatNumber(Math.floor(level))}${of} ${holds}.`,
    ];
  },
};
