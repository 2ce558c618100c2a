/** The first picture of a lab at one moment of a run, as marks. Pure: it needs no browser. */
import type { Lab } from '../../../scenario/types';
import { loadDrawers } from '../../diagram/instruments/drawers';
import type { Mark } from '../../diagram/instruments/marks';
import { pictureNodes, placeWished } from '../../diagram/layout/first';
import type { Room } from '../../diagram/layout/types';
import { boundsOf, flattened, type Part, type ViewStill } from '../../diagram/still/part';
import { drawTopology, type Seen } from '../../diagram/still/topology';
import { boardStill } from '../../views/board/still';
import { hashRingStill } from '../../views/hash-ring/still';
import { logsStill } from '../../views/log-grid/still';
import { ringStill } from '../../views/ring/still';
import { scheduleStill } from '../../views/schedule/still';
import { transactionsStill } from '../../views/transactions/still';
import type { Size } from '../../../ui/use-size';

export interface Moment extends Seen {
  /** With the picture of its step. */
  lab: Lab;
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
const HIGHER = [0, 80, 160, 280];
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

function cardsOf(moment: Moment, room: Room): Part {
  const { lab, opened, faces } = moment;
  const { opening = {} } = lab;
  const absent = faces.flatMap(({ id, life }) => (life === 'absent' ? [id] : []));
  const wish = { cards: opening.cards ?? null, opening, opened: opening.opened ?? [], absent };
  const nodes = pictureNodes(lab, opened.nodes, wish);
  const placed = (more: number) =>
    placeWished(lab, nodes, opened.links, { ...room, height: room.height + more }, opening);
  return drawTopology(moment, placed(HIGHER.find((more) => !placed(more).pans) ?? 0));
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
function wholeOf(moment: Moment, room: Room): Part {
  const { view, beside = '', cards, isColumn } = moment.lab.opening ?? {};
  const { width, isPhone } = room;
  const own = isPhone || view?.share === 1 ? width : (width - GAP) * (view?.share ?? 0);
  const shown = view && VIEWS[view.id]?.(moment, own);
  if (!shown) return cardsOf(moment, room);
  if (view.share === 1) return shown;
  const rest = { ...room, width: isPhone ? width : width - GAP - own, lane: isColumn ? cards : undefined };
  const other = VIEWS[beside]?.(moment, rest.width) ?? cardsOf(moment, rest);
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
  await loadDrawers(moment.insides);
  const { marks, says } = wholeOf(moment, { ...room, width: room.width - 2 * EDGE });
  const { x, y, width, height } = boundsOf(marks);
  return {
    marks: flattened(marks, { x: EDGE - x, y: EDGE - y }),
    width: Math.round(width) + 2 * EDGE,
    height: Math.round(height) + 2 * EDGE,
    alt: altOf(says),
  };
}
