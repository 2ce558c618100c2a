import type { Asked, Shared } from '../../../kernel/index';
import type { Entry, ReadModel } from '../../../patterns/cqrs/index';
import type { StoredEvent } from '../../../patterns/event-sourcing/index';
import type { Delivery, EventMessages } from '../messages';

export type Question = Asked<EventMessages, 'query'>;

/** The events of the last step that was saved to the disk. */
export type Saved = Shared & {
  readonly events: readonly StoredEvent[];
};

export type ReadModelState = {
  durable: {
    model: ReadModel;
    /** The old values, which readers get during a rebuild. */
    old: Map<string, Entry> | null;
    /** Number of starts of the subscription, from 1. */
    round: number;
    /** The bus knows about the current start. */
    subscribed: boolean;
    rebuilding: boolean;
  };
  /** Deliveries that are not saved. The first one is being processed. */
  queue: Delivery[];
  /** Position of the newest event in the log, as far as the read model knows. */
  newest: number;
  /** Questions that wait for a version. */
  waiting: Question[];
  saved: Saved | null;
};
