/**
 * Chooses the trips that the view lists and draws while the run plays fast. Several trips end each second, so the choice
 * is renewed only now and then. What is shown of each trip always comes from the present board. Pure.
 */
import { outcomeOf, type Board, type TransactionRow } from './board';
import { chooseTransaction } from './trip';

export interface Listing {
  /** When it was chosen, in seconds at the present playback speed. */
  atSec: number;
  rows: readonly TransactionRow[];
  /** The id of the trip that is drawn. */
  drawn: number | undefined;
  /** Changes with a fault, and with a trip that it affects. */
  faults: string;
}

const HELD_SEC = 2;

const isAffected = (trip: TransactionRow): boolean =>
  trip.blockedSinceUs !== undefined || outcomeOf(trip) === 'partly booked';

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
  const present = (id: number | undefined) => transactions.find((trip) => trip.id === id);
  const isDue = previous?.faults !== faults || Math.abs(nowSec - previous.atSec) >= HELD_SEC;
  const ended = transactions.filter((trip) => isAffected(trip) || outcomeOf(trip) !== 'under way');
  // A trip that has left the board has ended, so its row stays true.
  const rows =
    previous && (isPointedAt || !isDue) ? previous.rows.map((trip) => present(trip.id) ?? trip) : ended;
  const drawn = (isDue ? undefined : present(previous.drawn)) ?? chooseTransaction(board);
  return { atSec: isDue ? nowSec : previous.atSec, rows, drawn: drawn?.id, faults };
}
