import type { AppendLog } from '../../../kernel/index';
import type { Subscription } from '../../../patterns/cqrs/index';
import type { StoredEvent } from '../../../patterns/event-sourcing/index';

export type EventBusState = {
  durable: {
    log: AppendLog<StoredEvent>;
    /** Subscriptions by the id of the subscriber. */
    subscriptions: Map<string, Subscription>;
  };
  /** The open call to the store, 0 for none. */
  asking: number;
  /** The timer of the next question, if there is one. */
  poll: number;
};
