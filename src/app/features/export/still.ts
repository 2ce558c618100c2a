/**
 * Renders a lab's overview at one moment of a run as a still image: a list of drawing primitives (marks). Pure: it
 * needs no browser.
 */
import type { DetailsView } from '../../../protocol/messages';
import type { Lab, OpenedCard } from '../../../scenario/types';
import { loadDrawers } from '../../diagram/widgets/drawers';
import type { Mark } from '../../diagram/widgets/marks';
import { cheapest } from '../../diagram/layout/boxes';
import { openedNodes, pictureNodes, placeWished } from '../../diagram/layout/first';
import type { Picture, Room } from '../../diagram/layout/types';
import { drawColumn } from '../../diagram/still/column';
import { boundsOf, costOf, flattened, shortened, type Part, type ViewStill } from '../../diagram/still/part';
import { drawTopology, type Seen } from '../../diagram/still/topology';
import { boardStill } from '../../views/board/still';
import { hashRingStill } from '../../views/hash-ring/still';
import { logsStill } from '../../views/log-grid/still';
import { ringStill } from '../../views/ring/still';
import { scheduleStill } from '../../views/schedule/still';
import { transactionsStill } from '../../views/transactions/still';
import type { Size } from '../../../ui/use-size';

export interface Moment extends Omit<Seen, 'details'> {
  /** The lab, with `opening` set to the initial diagram of the lesson step. */
  lab: Lab;
  detailsOf: (cards: readonly OpenedCard[]) => Promise<DetailsView>;
}

export interface Still extends Size {
  /** Positioned from (0, 0), with groups flattened. */
  marks: readonly Mark[];
  /** The image's alt text. */
  alt: string;
}

/** A margin is needed because strokes extend beyond the bounds of their marks. */
const EDGE = 2;
/** Extra heights to try, for cards that do not fit or that show more detail with more space. */
const HIGHER = [0, 80, 160, 280];
/** For a phone, the cards are laid out at this size and then drawn in one column. */
const DESK: Room = { width: 1216, height: 504, isPhone: false };
const ALT_LETTERS = 400;
const GAP = 20;

/** The views that can be drawn as a still image. For any other view the cards are drawn instead. */
const VIEWS: Readonly<Partial<Record<string, ViewStill>>> = {
  board: boardStill,
  'hash-ring': hashRingStill,
  'log-grid': logsStill,
  ring: ringStill,
  schedule: scheduleStill,
  transactions: transactionsStill,
};

async function cardsOf(moment: Moment, room: Room): Promise<Part> {
  const { lab, summaries } = moment;
  const [{ opening = {} }, { nodes, links }] = [lab, moment.opened];
  const { opened = [], cards = null } = opening;
  const absent = summaries.flatMap(({ id, life }) => (life === 'absent' ? [id] : []));
  const wished = pictureNodes(lab, nodes, { cards, opening, opened, absent });
  const rooms = room.isPhone
    ? [{ ...DESK, lane: room.lane }]
    : HIGHER.map((more) => ({ ...room, height: room.height + more }));
  const pictures = rooms.map((one) => placeWished(lab, wished, links, one, opening));
  const isShown = ({ id }: OpenedCard): boolean =>
    pictures.some((one) => one.cards.some((card) => card.id === id));
  const seen = { ...moment, details: await moment.detailsOf(openedNodes(nodes, opened).filter(isShown)) };
  await loadDrawers(seen.details);
  const fitting = pictures.filter(({ pans }, i) => !pans || i === pictures.length - 1);
  const draw = (picture: Picture) => {
    const part = room.isPhone ? drawColumn(seen, picture, room.width) : drawTopology(seen, picture);
    return { ...part, cost: costOf(part, picture.height) };
  };
  const tries = fitting.slice(0, 2).map(draw);
  // The next height is tried only if the first layout had to omit a widget.
  if (tries[0]?.lacks) tries.push(...fitting.slice(2, 3).map(draw));
  return cheapest(tries) ?? { marks: [], says: [] };
}

/** Places parts in a row or a column, centred on a common axis. */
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

/** The lab's main view, and beside it the cards or a second view. On a phone they are stacked. */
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

/** Joins whole sentences, as many as fit in `MAX_ALT_LENGTH`. */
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
  // Outlines around the cards can exceed the width. If so, draw again in a narrower space.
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
