/** [K-C18] Forwards the cancellation of a request to the callees of the calls that serve it. */
import { CANCEL, type Message } from '../network/message';
import type { Simulation } from '../simulation';
import { findCall, type SimNode } from '../world';
import { cancelAttempt, endCall, sendCancellation } from './calls';
import { updateRequest, type OpenRequests } from './open-requests';

export function forwardCancellation(sim: Simulation, node: SimNode, open: OpenRequests, note: Message): void {
  const request = updateRequest(open, note, (one) => ({ ...one, isCancelled: true }));
  for (const { slot, id } of request?.calls ?? []) {
    const call = findCall(node, slot, id);
    if (call === null) continue;
    // A call without policies keeps no record of its only attempt.
    if (call.key === '' && call.open.length === 0) sendCancellation(sim, node, call, 1);
    for (const attempt of call.open.slice()) {
      attempt.tellsCallee = attempt.isSent;
      cancelAttempt(sim, node, call, attempt);
    }
    endCall(sim, node, call, 'cancelled', null, CANCEL);
  }
}
