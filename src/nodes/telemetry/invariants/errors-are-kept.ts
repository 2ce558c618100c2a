import { changedNodes, defineInvariant, isGood, stateOf, US_PER_MS, US_PER_S } from '../../../kernel/index';
import type { Message, SeenWorld } from '../../../kernel/index';
import { SERVICE } from '../../toolkit/kinds';
import { counted } from '../../wording/phrases';
import { blames, blameTimes, createTrail, type Trail } from '../../toolkit/checks/trail';
import { COLLECTOR } from '../kinds';

interface Memo {
  /** The failed requests whose trace is not kept yet, with the time of their error, the oldest first. */
  due: Map<number, number>;
  kept: number;
  trail: Trail;
}

/** The time that a span may need to reach its collector. */
const ON_THE_WAY_US = 2 * US_PER_S;

export const invariant = defineInvariant<Memo>({
  id: 'errors-are-kept',
  title: 'Every error has its trace',
  explain:
    'When a service that exports spans returns an error to a client, a collector keeps the trace of that request. A structured log line may take its place.',
  on: ['send', 'state'],
  init: () => ({ due: new Map<number, number>(), kept: 0, trail: createTrail() }),
  observe: ({ due, broken }, { subject }, world) => {
    const { status, link, request, connection } = subject as Message;
    // A killed process exports nothing: its machine has answered.
    if (connection || status === null || isGood(status) || request === 0 || broken !== '') return;
    const { from, to } = world.links[link];
    const { exportsTo, logs } = world.nodes[from].params;
    if (!exportsTo || world.nodes[to].kind === SERVICE || due.has(request)) return;
    if (!logs) due.set(request, world.nowUs);
  },
  check: (memo, world, only) => {
    if (memo.due.size === 0) return;
    for (const node of changedNodes(world, only)) {
      if (memo.due.delete(stateOf(node, COLLECTOR)?.lastError ?? 0)) memo.kept++;
    }
    const oldest = memo.due.entries().next().value;
    if (oldest && world.nowUs - oldest[1] > longestWaitUs(world) + ON_THE_WAY_US) {
      memo.broken ||= `A request failed, and no trace of it was kept. It was request ${oldest[0]}.`;
      blameTimes(memo.trail, oldest[1]);
    }
  },
  blames,
  holds: ({ kept }) => `No trace of an error is missing. ${counted(kept, 'was', 'were')} kept.`,
});

function longestWaitUs({ nodes }: SeenWorld): number {
  const waits = nodes.map(({ kind, params }) => (kind === COLLECTOR ? Number(params.waitMs) : 0));
  return Math.max(...waits) * US_PER_MS;
}
