import type { Subscription, Topic } from '../../../patterns/pub-sub/index';

export type BrokerState = {
  /** By subscriber: the time of its last sign of life. */
  heardAtUs: Map<string, number>;
  /** Survives a crash. A real broker forgets ephemeral subscribers that have left; here they stay visible. */
  durable: { topic: Topic; subscriptions: Map<string, Subscription> };
};
