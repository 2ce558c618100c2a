/**
 * Chooses the trips that the view lists and draws while the run plays fast. Several trips end each second, so the choice
 * is renewed only now and then. A trip that has not ended is always shown as it is now. Pure.
 */
import { outcomeOf, type Board, type TransactionRow } from '../../../drawing/views/transactions/board';
import { chooseTransaction } from '../../../drawing/views/transactions/trip';

export interface Listing {
  /** When it was chosen, in seconds at the present playback speed. */
  atSec: number;
  rows: readonly TransactionRow[];
  drawn: TransactionRow | undefined;
  /** The board's messages, and those of the drawn trip if the board has forgotten them. */
  hops: Board['hops'];
  /** Changes with a fault, and with a trip that it affects. */
  faults: string;
}

const HELD_SEC = 2;

const isAffected = (trip: TransactionRow): boolean =>
  trip.blockedSinceUs !== undefined || outcomeOf(trip) === 'partly booked';

const hasEnded = ({ cells }: TransactionRow): boolean =>
  cells.every(({ standing }) => standing === 'committed' || standing === 'aborted');

/** Leaves out the trips that ended as usual before `fromUs`. During an outage they would be read as the present. */
export function withoutOldTrips(board: Board, fromUs: number, followedId: number | null): Board {
  const isOld = (trip: TransactionRow): boolean =>
    trip.atUs < fromUs && outcomeOf(trip) !== 'under way' && !isAffected(trip) && !trip.isResolvedByPeers;
  return {
    ...board,
    transactions: board.transactions.filter((trip) => trip.id === followedId || !isOld(trip)),
  };
}

/** @param isPointedAt the pointer is on the list, so its rows must stay where they are */
export function nextListing(
  previous: Listing | null,
  board: Board,
  nowSec: number,
  isPointedAt: boolean,
): Listing {
  const { transactions, nodes } = board;
  const faults = [
    ...nodes.map(({ up }) => up),
    ...transactions.filter(isAffected).map(({ id }) => id),
  ].join();
  // The nodes soon forget a trip that has ended, but its row stays true.
  const present = (trip: TransactionRow): TransactionRow =>
    (hasEnded(trip) ? undefined : transactions.find(({ id }) => id === trip.id)) ?? trip;
  const isDue = previous?.faults !== faults || Math.abs(nowSec - previous.atSec) >= HELD_SEC;
  const rows = previous && (isPointedAt || !isDue) ? previous.rows.map(present) : transactions;
  const held = isDue ? undefined : previous.drawn;
  const drawn = held ? present(held) : chooseTransaction(board);
  const keptHops = [...(previous?.hops ?? [])].filter(([id]) => id === held?.id);
  const hops = new Map([...keptHops, ...board.hops]);
  return { atSec: isDue ? nowSec : previous.atSec, rows, drawn, hops, faults };
}
