/**
 * [K-C18] The open requests of a node that forwards cancellations, each with the calls that the node has made for it.
 * `forwarding.ts` cancels these calls.
 */
import type { Message, NodeId } from '../network/message';
import type { Shared } from '../plain';
import type { Call } from './call-record';

export interface OpenRequest extends Shared {
  readonly from: NodeId;
  readonly attempt: number;
  readonly isCancelled: boolean;
  /** Some of these calls may have ended. */
  readonly calls: readonly { readonly slot: number; readonly id: number }[];
}

/** By the id of the caller's call. Different callers may use the same id, and one call may have several attempts. */
export type OpenRequests = Map<number, OpenRequest[]>;

/** @param message a request, or its cancellation */
function positionOf(requests: readonly OpenRequest[], { from, attempt }: Message): number {
  return requests.findIndex((one) => one.from === from && one.attempt === attempt);
}

export function openRequest(open: OpenRequests, { from, call, attempt }: Message): void {
  const request: OpenRequest = { $shared: true, from, attempt, isCancelled: false, calls: [] };
  const others = open.get(call);
  if (others) others.push(request);
  else open.set(call, [request]);
}

export function closeRequest(open: OpenRequests, message: Message): void {
  const requests = open.get(message.call) ?? [];
  const position = positionOf(requests, message);
  if (position < 0) return;
  if (requests.length === 1) open.delete(message.call);
  else requests.splice(position, 1);
}

/** Replaces the record of an open request. @returns the new record; null when the request is not open */
export function updateRequest(
  open: OpenRequests,
  message: Message,
  update: (request: OpenRequest) => OpenRequest,
): OpenRequest | null {
  const requests = open.get(message.call) ?? [];
  const position = positionOf(requests, message);
  if (position < 0) return null;
  requests[position] = update(requests[position]);
  return requests[position];
}

/** Records a call with the request that it serves. @returns whether that request is already cancelled */
export function servesCancelled(
  open: OpenRequests,
  { slot, id, control }: Call,
  served: Message | undefined,
): boolean {
  if (served === undefined || control) return false;
  const request = updateRequest(open, served, (one) => ({ ...one, calls: [...one.calls, { slot, id }] }));
  return request?.isCancelled === true;
}
