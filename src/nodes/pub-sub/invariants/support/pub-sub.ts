/** The state of brokers and subscribers, for the invariants about publish and subscribe. */
import { diskOf, type SeenNode } from '../../../../kernel/index';
import type { BrokerState } from '../../broker/state';
import { BROKER, SUBSCRIBER } from '../../kinds';
import type { SubscriberState } from '../../subscriber/state';

/** The books of a node that is a broker, whether it runs or not. */
export function brokerBooks(node: SeenNode): BrokerState['durable'] | null {
  return diskOf(node, BROKER);
}

/** The messages that a subscriber has seen, whether it runs or not. */
export function seenBy(node: SeenNode): SubscriberState['durable'] | null {
  return diskOf(node, SUBSCRIBER);
}
