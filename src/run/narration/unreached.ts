/** Finds work that a cut has stopped although no client notices, such as the writes of a leader to its storage. */
import type { SimNode } from '../../kernel/world';
import { US_PER_S } from '../../kernel/time';
import type { NarrationContext } from './context';
import type { Statement } from './narration';
import { node, say } from './parts';

/** Among fewer expected requests than this, none may arrive by chance. */
const MIN_EXPECTED = 3;
/** Requests that were on their way can arrive for this long after a fault. */
const IN_TRANSIT_US = US_PER_S / 2;

/** A running node that got requests before the faults, and none since a caller was cut off from it; else null. */
export function describeUnreached(context: NarrationContext): Statement | null {
  const { world, nodes, baseline, action, nowUs, visibility } = context;
  const isShown = ({ id, up }: SimNode): boolean => up && visibility.isDrawn(id);
  const fromUs = action.input.atUs + IN_TRANSIT_US;
  for (const callee of nodes.filter((one) => isShown(one) && context.kindOf(one).isSource !== true)) {
    const arrived = `${callee.id}.requests.arrived`;
    const expected = (context.rate(arrived, baseline) * (nowUs - fromUs)) / US_PER_S;
    if (expected < MIN_EXPECTED || context.count(arrived, fromUs) > 0) continue;
    const callers = world.links
      .filter(
        ({ to, carried, rules }) =>
          to === callee.index && carried > 0 && rules.some(({ kind }) => kind === 'cut'),
      )
      .map(({ from }) => world.nodes[from])
      // Peers send each other a protocol's messages, not requests.
      .filter(({ kind }) => kind !== callee.kind);
    if (callers.length === 0) continue;
    const leader = callers.find(
      (one) => isShown(one) && one.mode === context.kindOf(one).narration?.leads?.mode,
    );
    const parts = leader
      ? say`${node(leader.id)} ${context.kindOf(leader).narration?.leads?.says ?? ''}, but cannot reach ${node(callee.id)}`
      : say`${node(callee.id)} gets no more requests`;
    return { rule: 'impact', tone: 'warn', parts };
  }
  return null;
}
