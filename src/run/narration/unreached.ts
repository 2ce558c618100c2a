/** Finds work that a cut has stopped although no client notices, such as the writes of a leader to its storage. */
import type { SimNode } from '../../kernel/world';
import type { NarrationContext } from './context';
import type { Statement } from './narration';
import { claim, event, node, say } from '../shared/narration-parts';

/** A running component, a leader if there is one, whose requests to another are lost on a cut link; else null. */
export function describeUnreached(context: NarrationContext): Statement | null {
  const { world, visibility } = context;
  const isComponent = (one: SimNode): boolean =>
    one.up && visibility.isDrawn(one.id) && context.kindOf(one).isSource !== true;
  const cuts = world.links
    .filter(
      ({ carried, dropped, rules }) => carried > 0 && dropped > 0 && rules.some(({ kind }) => kind === 'cut'),
    )
    .map(({ from, to }) => [world.nodes[from], world.nodes[to]])
    // Peers are told by their own kind, and by the leadership.
    .filter(([caller, callee]) => isComponent(caller) && isComponent(callee) && caller.kind !== callee.kind)
    .map(([caller, callee]) => {
      const leads = context.kindOf(caller).narration?.leads;
      return { caller, callee, role: leads?.mode === caller.mode ? `${leads.says}, but ` : '' };
    });
  const cut = cuts.find(({ role }) => role !== '') ?? cuts.at(0);
  if (!cut) return null;
  const parts = say`${node(cut.caller.id)} ${cut.role}cannot reach ${node(cut.callee.id)}`;
  const loss = say`${cut.role === '' ? '' : 'the leader '}${node(cut.caller.id)} lost contact with ${node(cut.callee.id)}`;
  const isNew = context.isSingleFault && context.action.healedUs === null;
  return { rule: 'impact', tone: 'warn', parts, brief: [isNew ? event(loss) : claim(parts)] };
}
