import type { Asked, Shared } from '../../../kernel/index';
import type { Station } from '../../serving/station';
import type { Entry, QueueMessages } from '../messages';

/** The history of an entry. */
export type Booking = Shared & {
  readonly entry: Entry;
  /** The number of times that it has taken effect. */
  readonly times: number;
  readonly repeated: boolean;
};

export type LedgerState = {
  station: Station<Asked<QueueMessages, 'booking' | 'marking'>>;
  /** The last entry that was asked for. */
  latest: Booking | null;
  /** `seen` are keys that were marked before they took effect. */
  durable: { times: Map<string, number>; twice: number; seen: Set<string> };
};
