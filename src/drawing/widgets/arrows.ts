/**
 * Draws the messages of the example that the diagram follows as labelled arrows between cards, one per row. The text of
 * an arrow lists alternative wordings, separated by `|`; the first that fits is used. Pure.
 */
import type { Arrow, RunDescription, DetailsView } from '../../protocol/messages';
import { widthOf } from '../text/text-width';
import type { Box, Point } from '../geometry';
import type { Card } from '../layout/types';
import { disc, group, line, outline, text, type Ink, type PathSegment, type Mark } from './marks';
import { cross, inkOf, itemMarks, itemWidth } from './icons';
import { fitText } from './text';

type ArrowView = DetailsView['arrows'][number];
type Label = Omit<Arrow, 'from' | 'to' | 'at'>;

const PILL_HEIGHT = 22;
const HEAD_LENGTH = 8;
const BADGE_RADIUS = 9;
/** Row heights: the minimum for a label, the minimum for a label and a note, and the maximum. */
const ROW = { least: 24, noted: 44, most: 84 };
/** The fraction of the distance that an arrow covers, by the message's fate. */
const TRAVELLED_FRACTION = { 'on-its-way': 0.82, lost: 0.8, 'turned-back': 1 };
/** The space that a fault marker needs on each side of its link. */
const FAULT_CLEARANCE = 30;
/** The maximum width of a vertical arrow, including its label. */
const MAX_VERTICAL_WIDTH = 420;
/** A vertical arrow shorter than this has no label. */
const MIN_LABELLED_LENGTH = 12;

const along = (from: Point, to: Point, fraction: number): Point => ({
  x: from.x + (to.x - from.x) * fraction,
  y: from.y + (to.y - from.y) * fraction,
});
const segmentTo = ({ x, y }: Point): PathSegment => [x, y];

function arrowhead(tip: Point, heading: number, stroke: Ink): Mark {
  const wing = (turn: number): PathSegment => [
    tip.x - HEAD_LENGTH * Math.cos(heading + turn),
    tip.y - HEAD_LENGTH * Math.sin(heading + turn),
  ];
  return line([wing(-0.55), segmentTo(tip), wing(0.55)], { stroke, thick: 2 });
}

/** Draws a rejected message: a wall at the receiver, and the arrow bouncing off it on the unlabelled side. */
function bounce(to: Point, heading: number, stroke: Ink): Mark[] {
  const [cos, sin] = [Math.cos(heading), Math.sin(heading)];
  const side = Math.sign(cos + sin);
  const at = (before: number, aside: number): Point => ({
    x: to.x - before * cos - aside * sin,
    y: to.y - before * sin + aside * cos,
  });
  const back = at(20, 11 * side);
  return [
    line([segmentTo(at(3, -12)), segmentTo(at(3, 12))], { stroke: 'ink', thick: 4 }),
    line([segmentTo(at(6, 0)), segmentTo(back)], { stroke, thick: 2 }),
    arrowhead(back, heading + Math.PI - 0.67 * side, stroke),
  ];
}

function thickArrow(from: Point, to: Point, ink: Ink): Mark[] {
  const length = Math.max(13, Math.hypot(to.x - from.x, to.y - from.y));
  const neck = along(to, from, 13 / length);
  const wing = (side: number): PathSegment => [
    neck.x + side * (to.y - neck.y),
    neck.y - side * (to.x - neck.x),
  ];
  return [
    line([segmentTo(along(from, to, 3 / length)), segmentTo(neck)], { stroke: ink, thick: 9 }),
    outline([wing(-0.85), segmentTo(to), wing(0.85)], { fill: ink }),
  ];
}

const strokeOf = (arrow: Label): Ink => (arrow.look === 'dim' ? 'ink3' : inkOf(arrow));
export const travelledFraction = ({ fate, isCut }: Label): number =>
  isCut ? 0.5 : fate ? TRAVELLED_FRACTION[fate] : 1;

function shaft(from: Point, to: Point, arrow: Label): Mark[] {
  const { fate, isHeavy } = arrow;
  const stroke = strokeOf(arrow);
  const [end, heading] = [
    along(from, to, travelledFraction(arrow)),
    Math.atan2(to.y - from.y, to.x - from.x),
  ];
  if (isHeavy && !fate) return thickArrow(from, to, stroke);
  const drawn = line([segmentTo(from), segmentTo(end)], { stroke, thick: 2 });
  if (!fate) return [drawn, arrowhead(end, heading, stroke)];
  if (fate === 'turned-back') return [drawn, ...bounce(to, heading, stroke)];
  const rest = line([segmentTo(end), segmentTo(to)], { stroke: 'ink3', dash: [2, 5] });
  if (fate === 'on-its-way') return [rest, drawn, arrowhead(end, heading, stroke)];
  return [
    rest,
    drawn,
    disc(end, 9, { fill: 'ground' }),
    ...cross(end, 6, arrow.look === 'dim' ? 'ink3' : 'you'),
  ];
}

/** These styles are icons without text, so their arrows use a pill style of the same colour. */
const PILL_LOOKS: Partial<Record<Arrow['look'], Arrow['look']>> = {
  refused: 'repeat',
  failed: 'wrong',
  gone: 'wrong',
};

function pill({ text: wordings, look, who }: Label, at: Point, room: number): Mark[] {
  const item = wordings
    .split('|')
    .map((words) => ({ text: words, look: PILL_LOOKS[look] ?? look, who }))
    .find((one) => one.text !== '' && itemWidth(one, PILL_HEIGHT) <= room);
  return item ? [group('label', at, itemMarks(item, PILL_HEIGHT))] : [];
}

function badge(order: number, at: Point): Mark[] {
  const textStyle = { size: 12, isBold: true, ink: 'ground', align: 'middle' } as const;
  return [disc(at, BADGE_RADIUS, { fill: 'ink' }), text(String(order), at, textStyle)];
}

function noteOf(
  { note = '', fate, look }: Label,
  at: Point,
  room: number,
  align: 'start' | 'middle',
): Mark[] {
  const ink = fate === 'lost' ? 'you' : inkOf({ look }) === 'bad' ? 'bad' : 'ink2';
  return fitText(note.split('|'), at, room, { size: 12, ink, align, isBold: ink !== 'ink2' });
}

/**
 * Draws one arrow with its label and note. Text that does not fit is omitted.
 * @param room the height of its row; for a vertical arrow, the width available to its right
 */
export function arrowMarks(from: Point, to: Point, arrow: Label, room = ROW.noted): Mark[] {
  const [length, middle] = [Math.abs(to.x - from.x), along(from, to, 0.5)];
  const marks = shaft(from, to, arrow);
  if (length < PILL_HEIGHT) {
    if (Math.hypot(length, to.y - from.y) < MIN_LABELLED_LENGTH) return marks;
    const height = Math.abs(to.y - from.y);
    if (arrow.order !== undefined && !arrow.fate && height > 2 * BADGE_RADIUS + HEAD_LENGTH)
      marks.push(...badge(arrow.order, along(from, to, (height - HEAD_LENGTH) / 2 / height)));
    const textStyle = { size: 12, ink: strokeOf(arrow), isBold: true };
    const words = fitText(arrow.text.split('|'), { x: middle.x + 14, y: middle.y }, room - 18, textStyle);
    const x = middle.x + 22 + widthOf(words[0]?.text ?? '', textStyle);
    return [...marks, ...words, ...noteOf(arrow, { x, y: middle.y }, middle.x + room - x - 8, 'start')];
  }
  const endClearance =
    arrow.fate === 'turned-back' ? 28 : length * (1 - travelledFraction(arrow)) + HEAD_LENGTH + 3;
  const label = (first: number): Mark[] =>
    pill(arrow, along(from, to, (first + length - endClearance) / 2 / length), length - first - endClearance);
  const numbered = arrow.order === undefined ? [] : label(2 * BADGE_RADIUS + 8);
  const words =
    numbered.length > 0
      ? [...badge(arrow.order ?? 0, along(from, to, (BADGE_RADIUS + 4) / length)), ...numbered]
      : label(2);
  // On a slanted arrow the label can be lower than the middle.
  const labelY = Math.max(middle.y, ...words.flatMap((mark) => (mark.is === 'group' ? mark.y : [])));
  // The line of a partition crosses the middle, so the text stays on the sender's side.
  const textShare = arrow.isCut ? 0.5 : 1;
  const above = { x: along(from, to, textShare / 2).x, y: middle.y - 12 };
  const textStyle = { size: 12, ink: strokeOf(arrow), isBold: true, align: 'middle' } as const;
  const bounced = arrow.fate === 'turned-back' ? endClearance : 0;
  const noteAt = { x: middle.x - (Math.sign(to.x - from.x) * bounced) / 2, y: labelY + 21 };
  return [
    ...marks,
    ...(words.length > 0 ? words : fitText(arrow.text.split('|'), above, length * textShare - 4, textStyle)),
    ...(room >= ROW.noted ? noteOf(arrow, noteAt, length - bounced - 4, 'middle') : []),
  ];
}

type Span = readonly [first: number, last: number];

/** Where arrows leave two cards: the part of the edge that they share, or else the whole edge of each. */
function spansOf(a: Span, b: Span, count: number): [Span, Span] {
  const shared: Span = [Math.max(a[0], b[0]), Math.min(a[1], b[1])];
  return shared[1] - shared[0] >= count * ROW.least ? [shared, shared] : [a, b];
}

/** The arrows between two cards, of which `a` is the left or the upper one. */
function arrowsBetween(
  a: Box,
  b: Box,
  arrows: readonly (ArrowView & { isBack: boolean })[],
  cards: readonly Card[],
): Mark[] {
  const isHorizontal = a.x + a.width <= b.x;
  const edge = ({ x, y, width, height }: Box): Span => (isHorizontal ? [y, y + height] : [x, x + width]);
  // Fewer level arrows are better than slanted ones that run through another card.
  const isBlocked = isHorizontal && cards.some((card) => crosses(a, b, card, arrows.length));
  const spans = spansOf(edge(a), edge(b), isBlocked ? 1 : arrows.length);
  const edgeLength = Math.min(...spans.map(([first, last]) => last - first));
  const clearance = isHorizontal && arrows.some(({ isFaulty }) => isFaulty) ? FAULT_CLEARANCE : 0;
  const shown = arrows.slice(-Math.max(1, Math.floor((edgeLength - 2 * clearance) / ROW.least)));
  const pitch = Math.min(
    isHorizontal ? ROW.most : MAX_VERTICAL_WIDTH,
    (edgeLength - 2 * clearance) / shown.length,
  );
  const usesGivenY = isHorizontal && clearance === 0 && edgeLength > ROW.most * shown.length;
  return shown.map((arrow, i) => {
    const evenOffset = (i - (shown.length - 1) / 2) * pitch;
    const { across } = arrow;
    const offsetX = across === undefined ? evenOffset - pitch / 2 + 14 : (across - 0.5) * edgeLength;
    const next = Math.min(1, ...shown.flatMap(({ across: at = 0 }) => (at > (across ?? 1) ? at : [])));
    const room = isHorizontal ? pitch : (across === undefined ? pitch : (next - across) * edgeLength) - 14;
    const offsetY =
      usesGivenY && arrow.at !== undefined
        ? (arrow.at - 0.5) * edgeLength
        : evenOffset + (evenOffset > 0 ? clearance : -clearance);
    const [atA, atB] = spans.map(([first, last]) => (first + last) / 2 + (isHorizontal ? offsetY : offsetX));
    const nearestY = Math.max(a.y + ROW.least / 2, Math.min(atB ?? 0, a.y + a.height - ROW.least / 2));
    const [start, end] = isHorizontal
      ? [
          { x: a.x + a.width, y: arrow.fansOut ? nearestY : (atA ?? 0) },
          { x: b.x, y: atB ?? 0 },
        ]
      : [
          { x: atA ?? 0, y: a.y + a.height },
          { x: atB ?? 0, y: b.y },
        ];
    const marks = arrow.isBack ? arrowMarks(end, start, arrow, room) : arrowMarks(start, end, arrow, room);
    return {
      ...group(`${arrow.from} ${arrow.to} ${i}`, { x: 0, y: 0 }, marks),
      ends: [arrow.from, arrow.to],
    };
  });
}

function cardOf(cards: readonly Card[], id: string): Card | undefined {
  return cards.find((card) => card.id === id || card.nodes.includes(id));
}

/** Whether arrows replace the link between two nodes. */
export function hasArrows(
  arrows: readonly Arrow[],
  cards: readonly Card[],
  from: string,
  to: string,
): boolean {
  const ends = [cardOf(cards, from), cardOf(cards, to)];
  return arrows.some((arrow) => {
    const [a, b] = [cardOf(cards, arrow.from), cardOf(cards, arrow.to)];
    return a && b && a !== b && ends.includes(a) && ends.includes(b) && areNeighbours(a, b, cards);
  });
}

/** The links that arrows replace, as pairs of the link's index and whether one of its arrows shows a lost message. */
export function replacedLinks(
  arrows: readonly Arrow[],
  cards: readonly Card[],
  nodes: RunDescription['nodes'],
  links: RunDescription['links'],
): [number, boolean][] {
  // A member that is absent has no card, but its links are drawn with those of its group.
  const shownAs = (id: string): string =>
    cardOf(cards, id) ? id : (nodes.find((one) => one.id === id)?.group ?? id);
  const lostArrows = arrows.filter(({ fate, isCut }) => fate === 'lost' && !isCut);
  return links.flatMap(({ from, to }, link): [number, boolean][] => {
    const isAmong = (some: readonly Arrow[]): boolean => hasArrows(some, cards, shownAs(from), shownAs(to));
    return isAmong(arrows) ? [[link, isAmong(lostArrows)]] : [];
  });
}

/** Whether no other card lies between the two. */
function areNeighbours(one: Card, other: Card, cards: readonly Card[]): boolean {
  const [a, b] = inOrder(one, other);
  const isHorizontal = a.x + a.width <= b.x;
  const isBetween = ({ x, y, width, height }: Card): boolean =>
    isHorizontal
      ? x >= a.x + a.width && x + width <= b.x
      : y >= a.y + a.height && y + height <= b.y && x < a.x + a.width && x + width > a.x;
  const isCrossed = (card: Card): boolean => isHorizontal && crosses(a, b, card, 1);
  return !cards.some((card) => isBetween(card) || isCrossed(card));
}

/** Whether `count` arrows from the right edge of `a` to the left edge of `b` run through a card. */
function crosses(a: Box, b: Box, card: Box, count: number): boolean {
  const [left, right] = [Math.max(a.x + a.width, card.x), Math.min(b.x, card.x + card.width)];
  if (left >= right) return false;
  const [atA = 0, atB = 0] = spansOf([a.y, a.y + a.height], [b.y, b.y + b.height], count).map(
    ([top, bottom]) => (top + bottom) / 2,
  );
  const ys = [left, right].map((x) => atA + ((atB - atA) * (x - a.x - a.width)) / (b.x - a.x - a.width));
  return Math.max(...ys) > card.y && Math.min(...ys) < card.y + card.height;
}

function inOrder(a: Card, b: Card): [Card, Card] {
  const isFirst = a.x + a.width <= b.x || (b.x + b.width > a.x && a.y < b.y);
  return isFirst ? [a, b] : [b, a];
}

/** Arrows join neighbours only. Between other cards the link stays as it is. */
export function drawArrows(arrows: readonly ArrowView[], cards: readonly Card[]): Mark[] {
  const pairs = new Map<string, { a: Card; b: Card; own: (ArrowView & { isBack: boolean })[] }>();
  for (const arrow of arrows) {
    const [from, to] = [cardOf(cards, arrow.from), cardOf(cards, arrow.to)];
    if (!from || !to || from === to || !areNeighbours(from, to, cards)) continue;
    const [a, b] = inOrder(from, to);
    const pairArrows = [...(pairs.get(`${a.id} ${b.id}`)?.own ?? []), { ...arrow, isBack: from === b }];
    pairs.set(`${a.id} ${b.id}`, { a, b, own: pairArrows });
  }
  return [...pairs.values()].flatMap(({ a, b, own: pairArrows }) => arrowsBetween(a, b, pairArrows, cards));
}

const FATE_SENTENCES = {
  'on-its-way': ' It is in flight.',
  lost: ' It is lost.',
  'turned-back': ' It is rejected.',
};

/** Describes an arrow for screen readers. */
export function describeArrow({ from, to, text: wordings, fate, note }: Arrow): string {
  const why = note ? ` (${note.split('|')[0]})` : '';
  return `${from} to ${to}: ${wordings.split('|')[0]}${why}.${fate ? FATE_SENTENCES[fate] : ''}`;
}
