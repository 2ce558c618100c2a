/** The last transfers of each database, as an observer notes them for the picture. */
import type { SeenWorld, Status } from '../../kernel/index';

export type Transfer = {
  readonly $shared: true;
  readonly request: number;
  /** The databases get one transfer at the same time. */
  readonly startedAtUs: number;
  readonly endedAtUs: number;
  /** The account that gives the coins, and the one that gets them. */
  readonly accounts: readonly [number, number];
  readonly isTransaction: boolean;
  /** The queries that were answered well. */
  readonly trips: number;
  readonly status: Status;
};

/** By database. `halfDone` counts all that were given up between their two writes. */
export type Transfers = Map<string, { last: Transfer[]; halfDone: number }>;

/** What the invariant has counted. */
export interface CoinCount {
  /** By database, once its sum has been wrong. */
  missingCoins: Map<string, number>;
}

export function coinsMissingIn({ invariants }: SeenWorld, database: string): number {
  const counts = invariants.flatMap(({ memo }) => (memo as Partial<CoinCount> | null)?.missingCoins ?? []);
  return counts.at(0)?.get(database) ?? 0;
}

export const TRANSFERS = 'transfers';
const KEPT = 40;

export function noteTransfer(all: Transfers, database: string, transfer: Transfer): void {
  const own = all.get(database) ?? { last: [], halfDone: 0 };
  all.set(database, own);
  if (own.last.push(transfer) > KEPT) own.last.shift();
  if (transfer.status !== 'completed' && transfer.trips > 0) own.halfDone++;
}
