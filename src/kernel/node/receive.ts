import { forwardCancellation } from '../calls/forwarding';
import { openRequest } from '../calls/open-requests';
import { PROBE, type Probe } from '../calls/probe';
import { countArrival } from '../metrics/requests';
import { CANCEL, type Message } from '../network/message';
import type { Simulation } from '../simulation';
import type { SimNode } from '../world';

/** Hands a delivered message, other than a response, to the handler of the node's kind. */
export function receive(sim: Simulation, node: SimNode, message: Message): void {
  if (message.role === 'request') {
    countArrival(sim, node);
    if (node.cancellable !== null) openRequest(node.cancellable, message);
  }
  const { onMessage, onCancel, onProbe } = sim.handlers[node.index];
  if (message.type === CANCEL && message.role === 'note') {
    if (node.cancellable !== null) forwardCancellation(sim, node, node.cancellable, message);
    onCancel(sim.enter(node), node.state, message);
  } else if (message.type === PROBE) onProbe(sim.enter(node), node.state, message as Probe);
  else onMessage(sim.enter(node), node.state, message);
}
