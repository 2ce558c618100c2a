/** What an action has done by itself: the load of a spike, and the outcome that a node reports for its own action. */
import { countBetween } from '../../../kernel/metrics/readings';
import type { ActionOutcome } from '../../../kernel/node/node-action';
import type { Input } from '../../../kernel/shared/input';
import { sum } from '../../../kernel/shared/numbers';
import type { ScalingPhase } from '../../../kernel/shared/removal';
import { US_PER_S } from '../../../kernel/shared/time';
import type { Simulation } from '../../../kernel/simulation';
import type { UserAction } from '../actions';

export interface ActionResult {
  /** The totals of all counters just before the action. */
  counters: Float64Array;
  /** The requests per second that the clients of a spike sent before it, and during it. */
  load?: { before: number; during: number };
  /** The outcome at the next action, since the node forgets it when it gets another. */
  outcome?: ActionOutcome | null;
}

const LOAD_BEFORE_US = 5 * US_PER_S;
/** A rate over a shorter time is mostly chance. */
const MIN_LOAD_US = US_PER_S / 2;

const SCALING_WORDS: Readonly<Record<ScalingPhase, string>> = {
  admitting: 'its group has not accepted it yet',
  releasing: 'it has not handed over its work yet',
  draining: 'it still has open requests',
};

export function beginResult({ world: { metrics } }: Simulation): ActionResult {
  return { counters: metrics.counters.map((count, index) => count + metrics.counterTotals[index]) };
}

/** The growth of a counter, given by its full name, since the action. */
export function countSince({ model, world }: Simulation, { counters }: ActionResult, metric: string): number {
  const place = model.catalog.places.get(metric);
  if (place?.type !== 'counter') return 0;
  const { index } = place;
  return Math.round(world.metrics.counters[index] + world.metrics.counterTotals[index] - counters[index]);
}

/** The result with the load up to now, while a spike of the action lasts. */
export function withLoad(
  sim: Simulation,
  { inputs, atUs }: UserAction,
  result: ActionResult,
  nowUs: number,
): ActionResult {
  const spikes = inputs.filter(({ action, untilUs }) => action === 'spike' && nowUs <= (untilUs ?? Infinity));
  if (spikes.length === 0 || nowUs - atUs < MIN_LOAD_US) return result;
  const metrics = spikes.map(({ target }) => `${target}.requests.arrived`);
  const fromUs = Math.max(0, atUs - LOAD_BEFORE_US);
  const countBefore = (metric: string): number => {
    const place = sim.model.catalog.places.get(metric);
    return place ? countBetween(sim.world.metrics, place.index, fromUs, atUs, nowUs) : 0;
  };
  const before =
    result.load?.before ?? (sum(metrics.map(countBefore)) * US_PER_S) / Math.max(1, atUs - fromUs);
  const during = (sum(metrics.map((metric) => countSince(sim, result, metric))) * US_PER_S) / (nowUs - atUs);
  return { ...result, load: { before, during } };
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
