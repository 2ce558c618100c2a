/** Values: simple variables as fields in lines, and below them collections as chips. */
import type { Drawer, Named, Place } from '../drawers';
import { box, text, type Mark, type Paint, type Type } from '../marks';
import { fitted, widthOf } from '../type';

type Values = Named<'values'>;
type List = Values['lists'][number];
type Chip = List['chips'][number];

const LINE = 19;
const CHIP = { height: 24, gap: 3, pad: 10 };
const ROW = CHIP.height + CHIP.gap;
/** The room for `…`, and for the number of the variables that are left out. */
const [DOTS, MORE, MORE_IN_WORDS] = [14, 22, 32];
/** In a narrower row the chips need the room of their name. */
const NAMED_FROM = 150;
const NAME: Type = { size: 12 };
const VALUE: Type = { isBold: true, ink: 'ink' };
const LOOKS: Readonly<Record<NonNullable<Chip['is']> | 'held', [Paint, Type['ink']]>> = {
  held: [{ fill: 'line2', tint: 0.7 }, 'ink'],
  sought: [{ fill: 'acc' }, 'on-acc'],
  missing: [{ fill: 'bad', tint: 0.12, stroke: 'bad', dash: [3, 2] }, 'bad'],
  wrong: [{ fill: 'bad' }, 'on-acc'],
};

/** A program's words have no shorter wording, so they are cut. */
function cut(words: string, room: number, type: Type): string {
  if (widthOf(words, type) <= room) return words;
  const letters = Array.from(words);
  while (letters.length > 0 && widthOf(`${letters.join('')}…`, type) > room) letters.pop();
  return `${letters.join('')}…`;
}

/** Things from left to right, in as many rows as they need. */
function flow<T extends { width: number }>(things: readonly T[], room: number, gap: number) {
  let [x, row] = [0, 0];
  return things.map((thing) => {
    if (x > 0 && x + thing.width > room) [x, row] = [0, row + 1];
    x += thing.width + gap;
    return { ...thing, x: x - thing.width - gap, row };
  });
}

const rowsOf = (placed: readonly { row: number }[]): number => (placed.at(-1)?.row ?? -1) + 1;

/** The chips that fit: around the focus, or else the last. */
function chipMarks(
  { chips, before, count, focus = -1 }: List,
  left: number,
  top: number,
  room: number,
  rows: number,
): Mark[] {
  const all = chips.map(({ text: whole, is }) => {
    const words = cut(whole, room - 2 * (DOTS + CHIP.gap) - CHIP.pad, VALUE);
    return { words, look: LOOKS[is ?? 'held'], width: Math.max(22, widthOf(words, VALUE) + CHIP.pad) };
  });
  const dots = (isCut: boolean) => (isCut ? [{ words: '…', look: null, width: DOTS }] : []);
  let [from, to] = [0, all.length];
  const placed = () =>
    flow(
      [...dots(before + from > 0), ...all.slice(from, to), ...dots(to < all.length || before + to < count)],
      room,
      CHIP.gap,
    );
  while (to - from > 1 && rowsOf(placed()) > rows) {
    if (focus < 0 || focus - from >= to - focus) from++;
    else to--;
  }
  return placed().flatMap(({ words, look, width, x, row }) => {
    const at = { x: left + x, y: top + row * ROW, width, height: CHIP.height };
    const middle = { x: at.x + width / 2, y: at.y + CHIP.height / 2 };
    const label = text(words, middle, { ...VALUE, ink: look?.[1], align: 'middle' });
    return row >= rows ? [] : look ? [box(at, 6, look[0]), label] : [label];
  });
}

function fieldsIn(fields: Values['fields'], room: number) {
  const sized = fields.map((field) => {
    const name = cut(field.name, room * 0.65, NAME);
    const indent = widthOf(name, NAME) + 5;
    const value = cut(field.text, room - indent, VALUE);
    const stress: Type = field.is ? { ink: field.is === 'sought' ? 'acc' : 'bad' } : {};
    return { name, value, stress, indent, width: indent + widthOf(value, VALUE) };
  });
  return flow(sized, room, 11);
}

const sizeOf = ({ count, note }: List): string =>
  note ?? (count === 0 ? 'empty' : `${count} ${count === 1 ? 'item' : 'items'}`);

function listMarks(list: List, y: number, width: number, height: number): Mark[] {
  const rows = Math.floor((height - LINE + CHIP.gap) / ROW);
  const whole = `${list.name} · ${sizeOf(list)}`;
  const title = widthOf(whole, NAME) > width ? (list.note ?? whole) : whole;
  if (rows > 0 || list.chips.length === 0)
    return [
      text(cut(title, width, NAME), { x: 0, y: y + 8 }, NAME),
      ...chipMarks(list, 0, y + LINE, width, rows),
    ];
  if (width < NAMED_FROM) return chipMarks(list, 0, y, width, 1);
  const name = cut(list.name, width / 3, NAME);
  const indent = widthOf(name, NAME) + 6;
  return [
    text(name, { x: 0, y: y + CHIP.height / 2 }, NAME),
    ...chipMarks(list, indent, y, width - indent, 1),
  ];
}

function draw({ fields, lists, more }: Values, { width, height, alike }: Place<Values>): Mark[] {
  // What is marked on one card is shown on all, to be compared.
  const marked = alike.flatMap((one) => one.lists).filter(({ chips }) => chips.some(({ is }) => is));
  const isMarked = (list: List): boolean => marked.some(({ name }) => name === list.name);
  const lines = Math.floor((height - (lists.some(isMarked) ? CHIP.height : 0)) / LINE);
  const plan = (room: number) => {
    const placed = fieldsIn(fields, room).filter(({ row }) => row < lines);
    const top = rowsOf(placed) * LINE;
    const kept = lists
      .toSorted((a, b) => Number(isMarked(b)) - Number(isMarked(a)))
      .slice(0, Math.max(0, Math.floor((height - top + CHIP.gap) / ROW)));
    const shown = lists.filter((list) => kept.includes(list));
    return {
      room,
      placed,
      top,
      shown,
      left: more + fields.length + lists.length - placed.length - shown.length,
    };
  };
  const hasWord = width - MORE_IN_WORDS >= NAMED_FROM && height >= 2 * LINE;
  const { room, placed, top, shown, left } = plan(
    plan(width).left > 0 ? width - (hasWord ? MORE_IN_WORDS : MORE) : width,
  );
  const share = (height - top + CHIP.gap) / shown.length;
  const corner = { x: width, y: height - (hasWord ? 22 : 8) };
  return [
    ...placed.flatMap(({ name, value, stress, indent, x, row }) => [
      text(name, { x, y: row * LINE + 8 }, { ...NAME, ...stress }),
      text(value, { x: x + indent, y: row * LINE + 8 }, { ...VALUE, ...stress }),
    ]),
    ...shown.flatMap((list, i) => listMarks(list, top + i * share, room, share - CHIP.gap)),
    ...(left > 0 && hasWord ? [text('more', { x: width, y: height - 8 }, { ...NAME, align: 'end' })] : []),
    ...(left > 0 && height >= LINE
      ? fitted([`+${left}`, '…'], corner, MORE - 3, { ...NAME, align: 'end' })
      : []),
  ];
}

const SAID_CHIPS = 5;

function say({ fields, lists }: Values): string[] {
  const some = ({ chips }: List): string[] =>
    chips
      .filter(({ is }, i) => is ?? i >= chips.length - SAID_CHIPS)
      .map(({ text: words, is }) => (is === 'missing' ? `${words} is missing` : words));
  return [
    'It has these values.',
    ...fields.map(({ name, text: words }) => `${name}: ${words}`),
    ...lists.map((list) => [`${list.name}: ${sizeOf(list)}`, ...some(list)].join(', ')),
  ];
}

export const drawer: Drawer<Values> = { wants: () => ({ least: 110, grows: 1 }), draw, say };
