/** Total availability, which the unique ids of Gossip Glomers ask for. */
import type { Input } from '../../kernel/shared/input';
import { isServed, seconds, type Op } from '../../nodes/own-code/workloads/operation';
import type { Challenge } from '../shared/glomers';

/** A request that failed although the challenge asks for total availability, in a sentence; else empty. */
export function unavailableText(
  challenge: Challenge | undefined,
  inputs: readonly Input[],
  ops: readonly Op[],
): string {
  // Maelstrom's only fault is the partition.
  if (!challenge?.isTotallyAvailable || inputs.some(({ action }) => action !== 'partition')) return '';
  const op = ops.find((one) => !isServed(one));
  if (!op) return '';
  const outcome = op.end === 'none' ? 'got no response within 1 s' : `got error ${op.code}`;
  return `A client sent “${op.ask.type}” to ${op.node} at ${seconds(op.askedUs)}, and ${outcome}. Every request must succeed, also in a partition.`;
}
