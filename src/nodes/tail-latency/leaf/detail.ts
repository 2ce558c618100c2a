/** The detail view of leaves: which of them are slow, and which work on copies. */
import type { SeenNode, SeenWorld } from '../../../kernel/index';
import { defineDetail, type Watched } from '../../display/details/contract';
import { NO_NUMBER } from '../../display/details/notes';
import { areConnected } from '../../display/details/reach';
import { sentOf } from '../../display/details/sent';
import type { Slot, Slots } from '../../display/details/slots';
import { FAN_OUT, LEAF } from '../kinds';
import type { PartRequest } from '../messages';

const RECENT_SEC = 2;

function slotOf(node: SeenNode, copies: readonly string[], world: SeenWorld): Slot {
  const { id, up, slow } = node;
  const place = { id, title: id };
  if (!up) return { ...place, state: 'fault', note: ['down'] };
  const roots = world.nodes.filter((one) => one.kind === FAN_OUT && one.up);
  if (roots.length > 0 && !roots.some((root) => areConnected(world, root.id, id)))
    return { ...place, state: 'fault', note: ['unreachable', 'cut off'] };
  if (node.pauses > 0) return { ...place, state: 'fault', note: ['paused'] };
  if (copies.includes(id)) return { ...place, state: 'warns', note: ['+ hedges', 'hedges'] };
  return slow > 1
    ? { ...place, state: 'fault', note: [`slow ×${slow}`, 'slow'] }
    : { ...place, state: 'held' };
}

function servers(seen: Watched): Slots {
  const { members, world, nowUs, secondUs } = seen;
  const copies = sentOf(seen).flatMap(({ message }) => {
    const { role, attempt, to, body, sentAtUs } = message as PartRequest;
    const isHedge = role === 'request' && attempt > 1 && !body?.tied;
    return isHedge && sentAtUs > nowUs - RECENT_SEC * secondUs ? to : [];
  });
  return { is: 'slots', slots: members.map((member) => slotOf(member, copies, world)), more: 0 };
}

export const detail = defineDetail({
  kind: LEAF,
  head: ({ members }) => (members.length > 1 ? { setting: 'shard replicas', said: NO_NUMBER } : {}),
  lasting: { servers },
});
