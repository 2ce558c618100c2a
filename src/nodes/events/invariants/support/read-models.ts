/** Read models and event buses of a world, for invariants about them. */
import { diskOf, stateOf, type SeenNode, type SeenWorld } from '../../../../kernel/index';
import type { EventBusState } from '../../event-bus/state';
import { EVENT_BUS, READ_MODEL } from '../../kinds';
import type { ReadModelState } from '../../read-model/state';

/** The state of a read model that is up; otherwise null. */
export function readModelIn(node: SeenNode): ReadModelState | null {
  return stateOf(node, READ_MODEL);
}

/** The disk of an event bus, whether it is up or down; null for other nodes. */
export function eventBusIn(node: SeenNode | undefined): EventBusState['durable'] | null {
  return node ? diskOf(node, EVENT_BUS) : null;
}

/** The bus that delivers events to a read model. */
export function busOf({ nodes }: SeenWorld, { params }: SeenNode): SeenNode | undefined {
  return nodes.find(({ id }) => id === params.bus);
}
