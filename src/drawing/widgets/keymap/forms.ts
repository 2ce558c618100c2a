/** Draws the four forms of the `keymap` widget. */
import { widthOf } from '../../text/text-width';
import type { Size } from '../../geometry';
import { clockwiseArrow, onCircle, ringInk } from '../attempts/chooser';
import {
  around,
  box,
  disc,
  group,
  line,
  ORIGIN,
  outline,
  text,
  type Ink,
  type Mark,
  type Paint,
  type TextStyle,
} from '../marks';
import type { WidgetData } from '../renderers';
import { fitText } from '../text';

export type Keymap = WidgetData<'keymap'>;
type Part = Keymap['parts'][number];

const ROW_HEIGHT = 16;
const NUMBER: TextStyle = { size: 12, align: 'end' };
const NAME: TextStyle = { size: 12, ink: 'ink', isBold: true, align: 'middle' };
const KEY: Paint = { fill: 'ink', stroke: 'panel' };

export function partAt({ parts }: Keymap, at: number): Part | undefined {
  return parts.find(({ from, to }) => at >= from && at < to);
}

const inkOf = ({ owners }: Keymap, owner = ''): Ink => ringInk(owners.indexOf(owner));

/** A part that has a key of the sample stands out. */
function paintOf(data: Keymap, part: Part): Paint {
  const fill = inkOf(data, part.owner);
  return data.keys.some(({ at }) => partAt(data, at) === part)
    ? { fill, tint: 0.35, stroke: fill, thick: 2 }
    : { fill, tint: 0.12 };
}

function ranges(data: Keymap, { width, height }: Size): Mark[] {
  const end = data.parts.at(-1)?.to ?? 1;
  const left = widthOf(String(end), NUMBER) + 8;
  const yOf = (at: number): number => 6 + ((height - 12) * at) / end;
  const boundary = (at: number): Mark => text(String(at), { x: left - 7, y: yOf(at) }, NUMBER);
  return [
    ...data.parts.flatMap((part) => {
      const [y, tall] = [yOf(part.from), yOf(part.to) - yOf(part.from)];
      const band = box(
        { x: left, y, width: width - left, height: Math.max(1, tall - 2) },
        2,
        paintOf(data, part),
      );
      return tall < ROW_HEIGHT
        ? band
        : [band, boundary(part.from), ...fitText([part.owner], { x: width - 26, y: y + tall / 2 }, 50, NAME)];
    }),
    boundary(end),
    ...data.keys.map(({ at }, i) =>
      disc({ x: left + ((width - left - 50) * (i + 0.7)) / data.keys.length, y: yOf(at) }, 5, KEY),
    ),
  ];
}

/** As many rows as fit, around that of the newest key. */
function table(data: Keymap, { width, height }: Size): Mark[] {
  const labelOf = ({ from, to, owner }: Part): string =>
    `${to - from > 1 ? `${from}–${to - 1}` : from} → ${owner}`;
  const widest = Math.max(...data.parts.map((part) => widthOf(labelOf(part), NUMBER)));
  const columns = width >= 2 * (widest + 10) ? 2 : 1;
  const rows = Math.min(Math.floor(height / ROW_HEIGHT), Math.ceil(data.parts.length / columns));
  const newest = data.parts.findIndex(({ to }) => to > (data.keys.at(-1)?.at ?? 0));
  const count = rows * columns;
  const first = Math.max(0, Math.min(newest - (newest % count), data.parts.length - count));
  const cell = { width: width / columns - 4, height: Math.min(30, height / rows) - 2 };
  return data.parts.slice(first, first + count).flatMap((part, i) => {
    const [x, y] = [Math.floor(i / rows) * (cell.width + 8), (i % rows) * (cell.height + 2)];
    const at = { x: x + cell.width - 4, y: y + cell.height / 2 };
    return [
      box({ x, y, ...cell }, 3, paintOf(data, part)),
      ...fitText([labelOf(part)], at, cell.width - 4, { ...NUMBER, ink: 'ink' }),
    ];
  });
}

function buckets(data: Keymap, { width, height }: Size): Mark[] {
  const keys = data.keys.slice(-Math.floor(height / ROW_HEIGHT));
  const left = Math.max(34, ...keys.map(({ key }) => widthOf(String(key), NUMBER)));
  const hash = { x: left + 14, y: 0, width: 40, height };
  const [start, end, pitch] = [hash.x + hash.width, width - 50, height / data.parts.length];
  return [
    ...keys.flatMap(({ key, at }, i) => {
      const [y, toY, bend] = [((i + 0.5) * height) / keys.length, (at + 0.5) * pitch, (start + end) / 2];
      const stroke = inkOf(data, partAt(data, at)?.owner);
      return [
        text(String(key), { x: left, y }, NUMBER),
        line(
          [
            [left + 4, y],
            [start, y],
            [bend, y, bend, toY, end, toY],
          ],
          { stroke, thick: 2 },
        ),
      ];
    }),
    box(hash, 6, { fill: 'panel', stroke: 'ink2' }),
    text('hash', { x: hash.x + hash.width / 2, y: height / 2 }, NAME),
    ...data.parts.flatMap((part) => {
      const at = { x: end + 25, y: (part.from + 0.5) * pitch };
      return [
        box(around(at, 50, 0.8 * pitch), 6, paintOf(data, part)),
        ...(pitch < ROW_HEIGHT ? [] : fitText([part.owner], at, 48, NAME)),
      ];
    }),
  ];
}

/** The outline of a slice of the disc, from its centre. */
function sector(from: number, to: number, radius: number): [number, number][] {
  const steps = Math.ceil(60 * (to - from));
  return [
    [0, 0],
    ...Array.from({ length: steps + 1 }, (_, i) => onCircle(from + ((to - from) * i) / steps, radius)),
  ];
}

function ring(data: Keymap, { width, height }: Size): Mark[] {
  const end = data.parts.at(-1)?.to ?? 1;
  const { planned = [] } = data;
  const owners = data.owners.filter((id) => [...data.parts, ...planned].some(({ owner }) => owner === id));
  const radius = Math.min(width - 54, height) / 2 - 10;
  const newest = data.keys.at(-1);
  const example = newest ? [`hash(${newest.key})`, `→ ${partAt(data, newest.at)?.owner ?? ''}`] : [];
  const paintFor = (id: string): Paint => ({
    fill: inkOf(data, id),
    ...(planned.length > 0 && !planned.some(({ owner }) => owner === id) && { tint: 0.45 }),
  });
  const band = (parts: readonly Part[], outer: number): Mark[] => [
    ...owners.flatMap((id) => {
      const path = parts.flatMap(({ from, to, owner }) =>
        owner === id ? sector(from / end, to / end, outer) : [],
      );
      return path.length > 0 ? outline(path, paintFor(id)) : [];
    }),
    disc(ORIGIN, outer - 0.2 * radius, { fill: 'panel' }),
  ];
  // The arrow's tip is at the end of the key's arc. A shorter way than its head has no arrow.
  const headAt = (newest ? (partAt(data, newest.at)?.to ?? 0) : 0) / end - 1.1 / (radius + 5);
  const marks = [
    ...band(data.parts, radius),
    ...band(planned, 0.78 * radius),
    ...(newest && headAt > newest.at / end ? clockwiseArrow(newest.at / end, headAt, radius + 5) : []),
    ...data.keys.map(({ at }) => {
      const [x, y] = onCircle(at / end, radius + 5);
      return disc({ x, y }, 5, KEY);
    }),
    ...example.flatMap((words, i) =>
      fitText([words], { x: 0, y: (i - 0.5) * ROW_HEIGHT }, (planned.length > 0 ? 1.1 : 1.5) * radius, NAME),
    ),
  ];
  const legend = owners.slice(0, Math.floor(height / ROW_HEIGHT)).flatMap((id, i, { length }) => {
    const y = height / 2 + (i - (length - 1) / 2) * ROW_HEIGHT;
    return [
      box(around({ x: width - 44, y }, 10), 2, paintFor(id)),
      ...fitText([id], { x: width - 35, y }, 35, { size: 12 }),
    ];
  });
  return [group('ring', { x: (width - 54) / 2, y: height / 2 }, marks), ...legend];
}

export const FORMS = { ranges, table, buckets, ring };
