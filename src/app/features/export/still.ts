/** The first picture of a lab at one moment of a run, as marks. Pure: it needs no browser. */
import type { ShownInsides } from '../../../protocol/messages';
import type { Lab, OpenedCard } from '../../../scenario/types';
import { loadDrawers } from '../../diagram/instruments/drawers';
import type { Mark } from '../../diagram/instruments/marks';
import { openedNodes, pictureNodes, placeWished } from '../../diagram/layout/first';
import type { Room } from '../../diagram/layout/types';
import { boundsOf, flattened, shortened, type Part, type ViewStill } from '../../diagram/still/part';
import { isScreen, taller } from '../../diagram/still/taller';
import { drawTopology, type Seen } from '../../diagram/still/topology';
import { boardStill } from '../../views/board/still';
import { hashRingStill } from '../../views/hash-ring/still';
import { logsStill } from '../../views/log-grid/still';
import { ringStill } from '../../views/ring/still';
import { scheduleStill } from '../../views/schedule/still';
import { transactionsStill } from '../../views/transactions/still';
import type { Size } from '../../../ui/use-size';

export interface Moment extends Omit<Seen, 'insides'> {
  /** With the picture of its step. */
  lab: Lab;
  insidesOf: (cards: readonly OpenedCard[]) => Promise<ShownInsides>;
}

export interface Still extends Size {
  /** From 0, 0, and without groups. */
  marks: readonly Mark[];
  /** The picture in a few sentences. */
  alt: string;
}

/** Lines reach beyond their marks. */
const EDGE = 2;
/** Cards that do not fit get so much more height, one step after the other. */
const HIGHER = [80, 160, 280];
const ALT_LETTERS = 400;
const GAP = 20;

/** The views that a step can open with. The cards stand for any other. */
const VIEWS: Readonly<Partial<Record<string, ViewStill>>> = {
  board: boardStill,
  'hash-ring': hashRingStill,
  'log-grid': logsStill,
  ring: ringStill,
  schedule: scheduleStill,
  transactions: transactionsStill,
};

/** The cards with their places, and the insides of those that are in the picture. */
async function placed(moment: Moment, room: Room, opened: readonly OpenedCard[]) {
  const { lab, faces } = moment;
  const [{ opening = {} }, { nodes, links }] = [lab, moment.opened];
  const absent = faces.flatMap(({ id, life }) => (life === 'absent' ? [id] : []));
  const wished = pictureNodes(lab, nodes, { cards: opening.cards ?? null, opening, opened, absent });
  const place = (more: number) =>
    placeWished(lab, wished, links, { ...room, height: room.height + more }, opening);
  const picture = HIGHER.reduce((known, more) => (known.pans ? place(more) : known), place(0));
  const cards = openedNodes(nodes, opened).filter(({ id }) => picture.cards.some((card) => card.id === id));
  const insides = await moment.insidesOf(cards);
  await loadDrawers(insides);
  return { picture, insides };
}

async function cardsOf(moment: Moment, room: Room): Promise<Part> {
  const opened = moment.lab.opening?.opened ?? [];
  const first = await placed(moment, room, opened);
  if (!room.isPhone) return drawTopology({ ...moment, insides: first.insides }, first.picture);
  // Spare cards stay open where no other card shows the mechanism.
  const isShown = first.picture.cards.some(
    (card) => card.level === 'opened' && !isScreen(card, first.insides),
  );
  const { picture, insides } = isShown
    ? first
    : await placed(
        moment,
        room,
        opened.map((card) => ({ ...card, isSpare: false })),
      );
  const seen = { ...moment, insides };
  return drawTopology(seen, taller(seen, picture));
}

/** Parts side by side, or below one another, with their middles in line. */
function joined(parts: readonly Part[], isColumn: boolean): Part {
  let at = 0;
  const marks = parts.flatMap((part) => {
    const { x, y, width, height } = boundsOf(part.marks);
    const corner = isColumn ? { x: -x - width / 2, y: at - y } : { x: at - x, y: -y - height / 2 };
    at += (isColumn ? height : width) + GAP;
    return flattened(part.marks, corner);
  });
  return { marks, says: parts.flatMap(({ says }) => says) };
}

/** The view of the lab, and beside it the cards or a second view. On a phone they stand below one another. */
async function wholeOf(moment: Moment, room: Room): Promise<Part> {
  const { view, beside = '', cards, isColumn } = moment.lab.opening ?? {};
  const { width, isPhone } = room;
  const own = isPhone || view?.share === 1 ? width : (width - GAP) * (view?.share ?? 0);
  const shown = view && VIEWS[view.id]?.(moment, own);
  if (!shown) return cardsOf(moment, room);
  if (view.share === 1) return shown;
  const rest = { ...room, width: isPhone ? width : width - GAP - own, lane: isColumn ? cards : undefined };
  const other = VIEWS[beside]?.(moment, rest.width) ?? (await cardsOf(moment, rest));
  const whole = joined(view.isLeft ? [shown, other] : [other, shown], isPhone);
  return { ...whole, says: beside === '' ? [...shown.says, ...other.says] : [...other.says, ...shown.says] };
}

/** Whole sentences, as many as fit. */
function altOf(says: readonly string[]): string {
  const sentences = [...new Set(says.filter(Boolean))].map((words) => words.replace(/[.;,\s]*$/, '.'));
  return sentences.reduce(
    (all, one) => (all === '' || all.length + one.length < ALT_LETTERS ? `${all} ${one}`.trim() : all),
    '',
  );
}

export async function stillOf(moment: Moment, room: Room): Promise<Still> {
  const inner = room.width - 2 * EDGE;
  const whole = await wholeOf(moment, { ...room, width: inner });
  // A wall stands around its cards, so they must leave room for it.
  const excess = Math.round(boundsOf(whole.marks).width) - inner;
  const { marks, says } = excess > 0 ? await wholeOf(moment, { ...room, width: inner - excess }) : whole;
  const { x, y, width, height } = boundsOf(marks);
  return {
    marks: flattened(marks, { x: EDGE - x, y: EDGE - y }).map(shortened),
    width: Math.round(width) + 2 * EDGE,
    height: Math.round(height) + 2 * EDGE,
    alt: altOf(says),
  };
}
