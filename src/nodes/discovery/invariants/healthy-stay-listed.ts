import {
  defineInvariant,
  isCut,
  type Message,
  type SeenWorld,
  type StateChange,
} from '../../../kernel/index';
import { blame, blames, createTrail, mark, type Trail } from '../../toolkit/checks/trail';
import { conditionOf, lookupOf } from '../parties';
import { newsUs, slowestWith } from './support/delays';

interface Memo {
  /** When each instance last started, went on, deregistered or was cut off from a caller, by its index. */
  changedUs: Map<number, number>;
  slowestUs: number;
  trail: Trail;
}

/** A caller is right to drop an instance that it cannot reach. */
function noteUnreachable({ changedUs }: Memo, { links, nodes, nowUs }: SeenWorld): void {
  for (const link of links) if (isCut(link) && lookupOf(nodes[link.from])) changedUs.set(link.to, nowUs);
}

export const invariant = defineInvariant<Memo>({
  id: 'healthy-stay-listed',
  title: 'Healthy instances stay listed',
  explain:
    'No caller drops an instance that is up, reachable and accepts requests. The exception: the instance has just returned, and that update is still propagating.',
  on: ['mode', 'send', 'deliver', 'node', 'log'],
  init: () => ({ changedUs: new Map(), slowestUs: 0, trail: createTrail() }),
  observe: (memo, entry, world) => {
    const { kind, node, atUs, subject } = entry;
    if (kind === 'deliver') memo.slowestUs = slowestWith(memo.slowestUs, entry, world);
    if (world.clips.length > 0) noteUnreachable(memo, world);
    const hasLeft = kind === 'send' && (subject as Message).type === 'deregister';
    if (hasLeft || (kind === 'node' && atUs > 0)) memo.changedUs.set(node, atUs);
    if ((kind !== 'mode' && kind !== 'log') || node < 0) return;
    const caller = world.nodes[node];
    const lookup = lookupOf(caller);
    // The last thing that the registry has done to its list or its answer is the reason.
    if (!lookup) mark(memo.trail, world, caller.id);
    if (!lookup || kind !== 'mode') return;
    const { machine, change } = subject as { machine: string; change: StateChange };
    const instance = world.nodes.find(({ id }) => id === machine);
    if (change.to !== 'unlisted' || !instance || conditionOf(instance) !== 'runs') return;
    const changedUs = memo.changedUs.get(instance.index) ?? -Infinity;
    if (atUs - changedUs <= newsUs(world, caller, memo.slowestUs, false)) return;
    memo.broken ||= `Although ${machine} is up, ${caller.id} dropped it from its list.`;
    blame(memo.trail, world, lookup.at);
  },
  blames,
  holds: () => 'No caller has dropped a healthy instance.',
});
