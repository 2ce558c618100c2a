/** Finds the words for what a node does by itself: transitions of its state machines, deaths and restarts. */
import type { StateChange } from '../../../kernel/node/contract';
import type { LifecycleEntry } from '../../../kernel/node/lifecycle';
import { faultOnNode } from '../../../kernel/faults/blame';
import type { Simulation } from '../../../kernel/simulation';
import { displayOf } from '../../../nodes/display/index';
import { policyDisplayOf } from '../../../nodes/toolkit/policies/policy-display';

export interface Reaction {
  text: string;
  /** An `election` outdates the ones before it. In a `recovery` the system has got over some harm. */
  sort: 'step' | 'start' | 'election' | 'recovery';
  /** The node for `{it}`; −1 for none. */
  it: number;
}

export function transitionReaction(
  { model, world }: Simulation,
  node: number,
  { machine, change }: { machine: string; change: StateChange },
): Reaction | null {
  // An isolated node considers all others dead.
  if (change.from === change.to || (machine !== '' && faultOnNode(world, node, 'isolate') !== ''))
    return null;
  const [subject, policy = ''] = machine.split('/');
  const { narration } = displayOf(model.nodes[node].kind);
  const { answers = {} } = policy === '' ? (narration ?? {}) : policyDisplayOf(model.policies.get(policy));
  if (Object.hasOwn(answers, change.to))
    return { text: answers[change.to], sort: 'step', it: model.nodeIndex.get(subject) ?? -1 };
  const isElected = machine === '' && narration?.leads?.mode === change.to;
  return isElected ? { text: `{me} became the ${leaderNoun(change.to)}`, sort: 'election', it: -1 } : null;
}

/** @param state the state in which a node leads */
export function leaderNoun(state: string): string {
  return state === 'primary' ? state : 'leader';
}

export function lifecycleReaction({ change, what }: LifecycleEntry): Reaction | null {
  if (change === 'leaves') return { text: '{me} left', sort: 'step', it: -1 };
  if (change === 'starts' || change === 'restarts') return { text: '{me} started', sort: 'start', it: -1 };
  const cause = what.replace(/^dies: /, '');
  return change === 'dies' && !cause.startsWith('restarted by')
    ? { text: `{me} crashed (${cause})`, sort: 'step', it: -1 }
    : null;
}
