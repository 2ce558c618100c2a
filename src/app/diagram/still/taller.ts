/** On a phone the page keeps its picture low, to leave room for controls. An article scrolls, so its cards can grow. */
import type { ShownInsides } from '../../../protocol/messages';
import type { Box, Curve, Point } from '../canvas/geometry';
import type { Mark } from '../instruments/marks';
import type { Card, Picture } from '../layout/types';
import { cheapest } from '../layout/boxes';
import { drawCard, type Seen } from './topology';

/** A gap between rows grows by a factor, up to the height in which arrows have their words. */
const GAP = { factor: 1.6, most: 38 };
const FACTORS = [1, 1.2, 1.45, 2, 2.5];
const MOST_HEIGHT = 250;
/** A card grows only when it shows a letter more for each so many pixels. */
const PX_A_LETTER = 5;
/** The screen of a user has two lines, and a closed card gets a little air. */
const SCREEN_HEIGHT = 104;
const AIR = 6;

export function isScreen({ id }: Card, { cards }: ShownInsides): boolean {
  return cards[id]?.instruments[0]?.is === 'screen';
}

/** Five dots or shapes say as much as a letter. */
function lettersOf(mark: Mark): number {
  if (mark.is === 'text') return mark.text.length;
  return (mark.is === 'dots' ? mark.places.length / 2 : 1) / 5;
}

function heightOf(seen: Seen, card: Card): number {
  if (card.level !== 'opened') return card.height + AIR;
  if (isScreen(card, seen.insides)) return SCREEN_HEIGHT;
  const heights = FACTORS.map((factor) => Math.min(MOST_HEIGHT, factor * card.height));
  const tries = [...new Set(heights)].map((height) => {
    const { marks } = drawCard(seen, { ...card, height });
    const letters = marks.reduce((sum, mark) => sum + lettersOf(mark), 0);
    return { height, cost: height / PX_A_LETTER - letters };
  });
  return cheapest(tries)?.height ?? card.height;
}

export function taller(seen: Seen, picture: Picture): Picture {
  const { cards, frames, lines, ways } = picture;
  const edges = [...new Set(cards.flatMap(({ y, height }) => [y, y + height]))].sort((a, b) => a - b);
  const bands = edges.slice(1).map((to, i) => {
    const from = edges[i] ?? to;
    const card = cards.find(({ y, height }) => y <= from && to <= y + height);
    const factor = card
      ? heightOf(seen, card) / card.height
      : Math.max(1, Math.min(GAP.factor, GAP.most / (to - from)));
    return { from, to, growth: factor - 1 };
  });
  const lowered = (y: number): number =>
    bands.reduce((sum, { from, to, growth }) => sum + growth * Math.max(0, Math.min(y, to) - from), y);
  const point = ({ x, y }: Point): Point => ({ x, y: lowered(y) });
  const grown = <T extends Box>(box: T): T => ({
    ...box,
    y: lowered(box.y),
    height: lowered(box.y + box.height) - lowered(box.y),
  });
  const curve = ({ from, controlA, controlB, to }: Curve): Curve => ({
    from: point(from),
    controlA: point(controlA),
    controlB: point(controlB),
    to: point(to),
  });
  return {
    ...picture,
    cards: cards.map(grown),
    frames: frames.map(grown),
    lines: lines.map((line) => ({ ...line, curves: line.curves.map(curve) })),
    ways: ways.map((way) => way?.map(curve) ?? null),
    height: lowered(picture.height),
  };
}
