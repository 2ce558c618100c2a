/** The way back from a run that parts have joined to its drawing, for somebody who has only the run. */
import type { Input } from '../kernel/shared/input';
import { withoutGuess } from '../scenario/system/guessed';
import type { Scenario, ScenarioNode } from '../scenario/system/types';
import { defined, withParams } from './kinds';

function after(node: ScenarioNode, { action, target, args }: Input): ScenarioNode {
  const [name, param] = target.split('.');
  if (name !== node.id && name !== node.group) return node;
  if (action === 'set') return withParams(withoutGuess(node, param), { [param]: args[0] });
  return defined({ ...node, present: action === 'join' ? undefined : false });
}

export const changesSystem = ({ action, muted }: Input): boolean =>
  !muted && ['join', 'set', 'leave'].includes(action);

/** What was changed at each moment at which a drawn part joined. */
export function joinEdits(scenario: Scenario, inputs: readonly Input[]): Input[] {
  const late = scenario.nodes.filter(({ part, present }) => part && present === false).map(({ id }) => id);
  const changes = inputs.filter(changesSystem).sort((a, b) => a.atUs - b.atUs);
  const times = changes
    .filter(({ action, target }) => action === 'join' && late.includes(target))
    .map(({ atUs }) => atUs);
  return changes.filter(({ atUs }) => times.includes(atUs));
}

export function afterJoins(scenario: Scenario, inputs: readonly Input[]): Scenario {
  const edits = joinEdits(scenario, inputs);
  return { ...scenario, nodes: scenario.nodes.map((node) => edits.reduce(after, node)) };
}
