/**
 * Draws the `values` widget: a program's scalar variables as fields, and each collection as a row of chips below them.
 * All cards share one layout.
 */
import type { WidgetRenderer, WidgetData, DrawContext } from '../renderers';
import { box, text, type Mark, type Paint, type TextStyle } from '../marks';
import { widthOf } from '../../text/text-width';

type Values = WidgetData<'values'>;
type Field = Values['fields'][number];
type List = Values['lists'][number];
type Chip = List['chips'][number];

const LINE = 19;
const GAP = 11;
const CHIP = { height: 24, gap: 3, pad: 9 };
const ROW = CHIP.height + CHIP.gap;
/** The width reserved for the count of omitted variables. */
const OVERFLOW_WIDTH = 26;
/** Up to `most` fields are drawn large, in the first of these font sizes that fits. */
const LARGE = { most: 3, sizes: [36, 28, 22, 17] };
/** In a row narrower than this, the collection's name is omitted to leave space for the chips. */
const NAMED_FROM = 150;
const NAME: TextStyle = { size: 12 };
const VALUE: TextStyle = { isBold: true, ink: 'ink' };
const CHIP_STYLES: Readonly<Record<NonNullable<Chip['is']> | 'held', [Paint, TextStyle['ink']]>> = {
  held: [{ fill: 'line2', tint: 0.7 }, 'ink'],
  sought: [{ fill: 'acc' }, 'on-acc'],
  missing: [{ fill: 'bad', tint: 0.12, stroke: 'bad', dash: [3, 2] }, 'bad'],
  wrong: [{ fill: 'bad' }, 'on-acc'],
};

/** Truncates text with an ellipsis. Unlike other labels, a program's names and values have no shorter wording. */
function truncate(words: string, room: number, textStyle: TextStyle): string {
  if (widthOf(words, textStyle) <= room) return words;
  const letters = Array.from(words);
  while (letters.length > 0 && widthOf(`${letters.join('')}…`, textStyle) > room) letters.pop();
  return `${letters.join('')}…`;
}

/** A variable across cards: `all` holds it for every card that has it, and `own` for this card. */
type SharedVariable<T> = { name: string; all: T[]; own?: T };

function groupByName<T extends { name: string }>(all: readonly T[], own: readonly T[]): SharedVariable<T>[] {
  return [...new Set(all.map(({ name }) => name))].map((name) => ({
    name,
    all: all.filter((one) => one.name === name),
    own: own.find((one) => one.name === name),
  }));
}

const widest = (all: readonly { text: string }[], textStyle: TextStyle): number =>
  Math.max(...all.map((one) => widthOf(one.text, textStyle)));
const highlightStyleOf = (field?: Field): TextStyle =>
  field?.is ? { ink: field.is === 'sought' ? 'acc' : 'bad' } : {};
const { compare } = new Intl.Collator('en', { numeric: true });

/**
 * Draws a collection's chips at the same positions on all cards. It shows those around the highlighted chip, or else
 * the last ones. An element that this card lacks leaves a gap.
 */
function chipMarks({ all, own }: SharedVariable<List>, left: number, y: number, room: number): Mark[] {
  const chips = all.flatMap((list) => list.chips);
  const keys = [...new Set(chips.map(({ key }) => key))].sort(compare);
  const widths = keys.map((key) =>
    Math.min(
      room,
      Math.max(
        22,
        widest(
          chips.filter((chip) => chip.key === key),
          VALUE,
        ) + CHIP.pad,
      ),
    ),
  );
  const highlighted = chips.find(({ is }) => is && is !== 'sought') ?? chips.find(({ is }) => is);
  const focus = highlighted ? keys.indexOf(highlighted.key) : keys.length - 1;
  let [from, to] = [0, keys.length];
  const widthUpTo = (end: number): number =>
    widths.slice(from, end).reduce((sum, one) => sum + one + CHIP.gap, 0);
  while (to - from > 1 && widthUpTo(to) - CHIP.gap > room) {
    if (focus - from >= to - focus) from++;
    else to--;
  }
  return keys.slice(from, to).flatMap((key, i) => {
    const at = { x: left + widthUpTo(from + i), y, width: widths[from + i] ?? 0, height: CHIP.height };
    const middle = { x: at.x + at.width / 2, y: y + CHIP.height / 2 };
    const chip = own?.chips.find((one) => one.key === key);
    if (own && !chip && isLeftOut(own, key)) return text('…', middle, { align: 'middle' });
    if (!chip) return box(at, 6, { stroke: 'line2', thick: 1, dash: [3, 3] });
    const [paint, ink] = CHIP_STYLES[chip.is ?? 'held'];
    return [
      box(at, 6, paint),
      text(truncate(chip.text, room - CHIP.pad, VALUE), middle, { ...VALUE, ink, align: 'middle' }),
    ];
  });
}

/** Whether the key falls outside the chips that were sent, so that the collection may still contain it. */
const isLeftOut = ({ chips, before, count }: List, key: string): boolean =>
  (before > 0 && compare(key, chips[0]?.key ?? '') < 0) ||
  (before + chips.length < count && compare(key, chips.at(-1)?.key ?? '') > 0);

const sizeOf = (count = 0): string => (count === 0 ? 'empty' : `${count} ${count === 1 ? 'item' : 'items'}`);

/** @param reserved the width at the end of the first line that must stay free */
function listMarks(
  list: SharedVariable<List>,
  y: number,
  width: number,
  hasTitle: boolean,
  reserved: number,
): Mark[] {
  const room = width - reserved;
  if (hasTitle || list.all.every(({ chips }) => chips.length === 0)) {
    const fullTitle = `${list.name} · ${sizeOf(list.own?.count)}`;
    const title = widthOf(fullTitle, NAME) > room ? truncate(list.name, room, NAME) : fullTitle;
    return [text(title, { x: 0, y: y + 8 }, NAME), ...chipMarks(list, 0, y + LINE, width)];
  }
  if (room < NAMED_FROM) return chipMarks(list, 0, y, room);
  const name = truncate(list.name, room * 0.42, NAME);
  const indent = widthOf(name, NAME) + 6;
  return [text(name, { x: 0, y: y + CHIP.height / 2 }, NAME), ...chipMarks(list, indent, y, room - indent)];
}

/** Draws the fields as large values below their names; null if they do not fit. */
function largeValueMarks(
  fields: readonly SharedVariable<Field>[],
  width: number,
  height: number,
): Mark[] | null {
  for (const size of LARGE.sizes) {
    const widths = fields.map(({ name, all }) =>
      Math.max(widthOf(name, NAME), widest(all, { ...VALUE, size })),
    );
    const spare = width - widths.reduce((sum, one) => sum + one, 0);
    if (spare < GAP * (fields.length - 1) || LINE + size > height) continue;
    const [gap, top] = [
      Math.min(3 * GAP, spare / Math.max(1, fields.length - 1)),
      (height - LINE - size) / 3,
    ];
    return fields.flatMap(({ name, own }, i) => {
      const x = widths.slice(0, i).reduce((sum, one) => sum + one + gap, 0);
      return [
        text(name, { x, y: top + 8 }, NAME),
        text(own?.text ?? '–', { x, y: top + LINE + size / 2 }, { ...VALUE, size, ...highlightStyleOf(own) }),
      ];
    });
  }
  return null;
}

/** Lays out the fields from left to right, wrapping as needed. */
function layoutFields(fields: readonly SharedVariable<Field>[], fullWidth: number, reserved: number) {
  let [x, row] = [0, 0];
  const room = fullWidth - reserved;
  return fields.map(({ all, own, ...field }) => {
    const name = truncate(field.name, room * 0.65, NAME);
    const indent = widthOf(name, NAME) + 5;
    const width = Math.min(room, indent + widest(all, VALUE));
    if (x > 0 && x + width > (row === 0 ? room : fullWidth)) [x, row] = [0, row + 1];
    const y = row * LINE + 8;
    const value = truncate(own?.text ?? '–', room - indent, VALUE);
    const marks = [
      text(name, { x, y }, NAME),
      text(value, { x: x + indent, y }, { ...VALUE, ...highlightStyleOf(own) }),
    ];
    x += width + GAP;
    return { row, marks };
  });
}

const namesOf = ({ fields, lists }: Values): string[] => [...fields, ...lists].map(({ name }) => name);
const isHighlighted = ({ all }: SharedVariable<List>): boolean =>
  all.some(({ chips }) => chips.some(({ is }) => is));

function draw(own: Values, { width, height, alike }: DrawContext<Values>): Mark[] {
  // Share the layout only with cards that have a variable in common. A store or a node that is down has others.
  const cards = [...alike.filter((one) => namesOf(one).some((name) => namesOf(own).includes(name))), own];
  const fields = groupByName(
    cards.flatMap((one) => one.fields),
    own.fields,
  );
  const lists = groupByName(
    cards.flatMap((one) => one.lists),
    own.lists,
  );
  const largeValues =
    lists.length === 0 && fields.length <= LARGE.most && largeValueMarks(fields, width, height);
  if (largeValues) return largeValues;
  // When a failure highlights some collections, the others are omitted.
  const relevantLists = lists.some(isHighlighted) ? lists.filter(isHighlighted) : lists;
  const lines = Math.floor((height - (relevantLists.length > 0 ? CHIP.height : 0)) / LINE);
  const plan = (reserved: number) => {
    const placed = layoutFields(fields, width, reserved).filter(({ row }) => row < lines);
    const top = ((placed.at(-1)?.row ?? -1) + 1) * LINE;
    const shown = relevantLists.slice(0, Math.max(0, Math.floor((height - top + CHIP.gap) / ROW)));
    const omitted = own.more + fields.length + lists.length - placed.length - shown.length;
    return { reserved, placed, top, shown, omitted };
  };
  const { reserved, placed, top, shown, omitted } = plan(plan(0).omitted > 0 ? OVERFLOW_WIDTH : 0);
  const hasTitles = shown.length * (LINE + ROW) - CHIP.gap <= height - top;
  const pitch = ROW + (hasTitles ? LINE : 0);
  const padding = Math.min(6, (height - top + CHIP.gap - shown.length * pitch) / 2);
  return [
    ...placed.flatMap(({ marks }) => marks),
    ...shown.flatMap((list, i) =>
      listMarks(list, top + padding + i * pitch, width, hasTitles, top + i === 0 ? reserved : 0),
    ),
    ...(omitted > 0 && height >= LINE
      ? [
          text(
            omitted < 100 ? `+${omitted}` : '…',
            { x: width, y: 8 + (top > 0 || shown.length === 0 ? 0 : padding) },
            { ...NAME, align: 'end' },
          ),
        ]
      : []),
  ];
}

const MAX_DESCRIBED_CHIPS = 5;

function describe({ fields, lists }: Values): string[] {
  const chipTexts = ({ chips }: List): string[] =>
    chips
      .filter(({ is }, i) => is ?? i >= chips.length - MAX_DESCRIBED_CHIPS)
      .map(({ text: words, is }) => (is === 'missing' ? `${words} is missing` : words));
  return [
    'It has these values.',
    ...fields.map(({ name, text: words }) => `${name}: ${words}`),
    ...lists.map((list) => [`${list.name}: ${sizeOf(list.count)}`, ...chipTexts(list)].join(', ')),
  ];
}

export const drawer: WidgetRenderer<Values> = {
  widthNeeds: () => ({ least: 110, grows: 1 }),
  draw,
  describe,
};
