/** What an action has done by itself: the load of a spike, and the outcome that a node reports for its own action. */
import type { ActionOutcome } from '../../../kernel/node/node-action';
import type { Input } from '../../../kernel/shared/input';
import { sum } from '../../../kernel/shared/numbers';
import type { ScalingPhase } from '../../../kernel/shared/removal';
import { US_PER_S } from '../../../kernel/shared/time';
import type { Simulation } from '../../../kernel/simulation';
import { isCutOff } from '../../why/reach';
import type { UserAction } from '../actions';

export interface ActionResult {
  /** The totals of all counters just before the action. */
  counters: Float64Array;
  /** The nodes that it has cut off from all those with which they exchange messages. */
  cutOff: readonly number[];
  /** The requests that some clients sent during a spike, and in the same time of the run without it. */
  load?: { sent: number; without: number; spanUs: number; isCharted: boolean };
  /** The outcome at the next action, since the node forgets it when it gets another. */
  outcome?: ActionOutcome | null;
}

/** A rate over a shorter time is mostly chance. */
const MIN_LOAD_US = US_PER_S / 2;

const SCALING_WORDS: Readonly<Record<ScalingPhase, string>> = {
  admitting: 'its group has not accepted it yet',
  releasing: 'it has not handed over its work yet',
  draining: 'it still has open requests',
};

export function beginResult({ world: { metrics } }: Simulation): ActionResult {
  return {
    counters: metrics.counters.map((count, index) => count + metrics.counterTotals[index]),
    cutOff: [],
  };
}

export function cutOffNodes({ world }: Simulation): number[] {
  return world.nodes.filter((node) => isCutOff(world, node)).map(({ index }) => index);
}

/** The growth of a counter, given by its full name, since the action. */
export function countSince({ model, world }: Simulation, { counters }: ActionResult, metric: string): number {
  const place = model.catalog.places.get(metric);
  if (place?.type !== 'counter') return 0;
  const { index } = place;
  return Math.round(world.metrics.counters[index] + world.metrics.counterTotals[index] - counters[index]);
}

/** Whether the load of the action is being measured. */
export function isSpiking({ inputs, atUs }: UserAction, nowUs: number): boolean {
  const isOpen = inputs.some(({ action, untilUs }) => action === 'spike' && nowUs <= (untilUs ?? Infinity));
  return isOpen && nowUs - atUs >= MIN_LOAD_US;
}

/** The requests that some clients have sent since the action. */
export function sentSince(sim: Simulation, result: ActionResult, clients: readonly string[]): number {
  return sum(clients.map((id) => countSince(sim, result, `${id}.requests.arrived`)));
}

/** Whether an action that a node has accepted has also worked. Undefined when the node no longer knows. */
export function findOutcome(
  sim: Simulation,
  { id, action, target, args, atUs }: Input,
  result: ActionResult,
  nowUs: number,
): ActionOutcome | null | undefined {
  const nodes = sim.world.nodes.filter(({ present }) => present);
  const actor = nodes.find((node) => node.id === target);
  if (actor && (action === 'add' || action === 'remove'))
    return actor.scaling && { status: 'pending', says: SCALING_WORDS[actor.scaling] };
  const record = actor?.lastAction;
  // A restart has discarded the state that shows the outcome.
  if (!actor || record?.inputId !== id || !actor.up || actor.sinceUs > record.atUs) return undefined;
  return (
    sim.kindOf(actor).actions?.[String(args[0])].outcome?.({
      ...record,
      actor,
      state: actor.state,
      arg: String(args[1] ?? ''),
      elapsedUs: nowUs - atUs,
      nodes,
      count: (node, metric) => countSince(sim, result, `${node.id}.${metric}`),
    }) ?? null
  );
}
