import type { Shared } from '../../../kernel/index';
import type { Balances } from '../../../patterns/event-sourcing/index';

/** A moment at which balances and position match. */
export type Saved = Shared & {
  readonly position: number;
  /** All events were saved before the crash and are only read again. */
  readonly afterCrash: boolean;
};

export type ProjectionState = {
  /** The data on the disk: balances, and the position from which reading continues. */
  durable: { balances: Balances; position: number };
  /** Position of the newest event in the store, as far as it is known. */
  head: number;
  /** Grows with every rebuild. Events that were requested before a rebuild are then ignored. */
  round: number;
  rebuilding: boolean;
  saved: Saved | null;
};
