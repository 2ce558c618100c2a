import { findCall } from '../../../../kernel/world';
import type { SeenWorld } from '../../../../kernel/kinds';
import type { Message } from '../../../../kernel/message';
import { clientFields } from '../../client-fields';

/** The number of the client whose request a reply answers; null when nobody waits for the reply any more. */
export function clientOf({ nodes, links }: SeenWorld, reply: Message): number | null {
  const call = findCall(nodes[links[reply.link].to], reply.callSlot, reply.call);
  return call && (clientFields(call.asked).client ?? 0);
}
