/**
 * The simulation jobs behind the point of no return: finds the incident in a run (an outage or a violated invariant),
 * and continues the run from one moment with many different seeds. Each continuation is a "future".
 */
import { STATUSES, isGood } from '../../kernel/message';
import { createStreams } from '../../kernel/random';
import type { Simulation } from '../../kernel/simulation';
import { US_PER_S } from '../../kernel/time';
import { copyWorld } from '../../kernel/world';
import { clipsOf } from '../history/log';
import { runTo, valueOf, type Ground } from './ground';
import type { Futures, JobOf, Sliced, Trouble } from './jobs';
import { rescuesOf } from './rescues';

/** Mitigations are tried at most this long before the incident. */
const LOOKS_BACK_US = 60 * US_PER_S;
/** An outage is followed for at least this long after the last input. An invariant must hold this much longer. */
const AFTER_US = 5 * US_PER_S;
/** After the last mitigation a system has this long to recover. Then its requests are measured for `JUDGED_US`. */
const RECOVERS_US = 10 * US_PER_S;
const JUDGED_US = 5 * US_PER_S;

function failedIn(sim: Simulation): number {
  return STATUSES.reduce((sum, status) => sum + (isGood(status) ? 0 : valueOf(sim, `requests.${status}`)), 0);
}

/** Runs to `toUs`, and returns the successes and the error rate of the requests that ended since `fromUs`. */
function* served(
  sim: Simulation,
  fromUs: number,
  toUs: number,
): Sliced<{ answered: number; failing: number }> {
  yield* runTo(sim, fromUs);
  const [answeredBefore, failedBefore] = [valueOf(sim, 'requests.completed'), failedIn(sim)];
  yield* runTo(sim, toUs);
  const answered = valueOf(sim, 'requests.completed') - answeredBefore;
  const failed = failedIn(sim) - failedBefore;
  return { answered, failing: failed / Math.max(1, answered + failed) };
}

/** Where the analysis starts: at the first input that still matters at `toUs`, rounded down to a tenth of a second. */
function startOf({ plan }: Ground, toUs: number): number {
  const earliestUs = Math.max(0, toUs - LOOKS_BACK_US);
  const first = clipsOf(plan.inputs).find(
    ({ input, endsAtUs }) => input.atUs <= toUs && (endsAtUs ?? Infinity) >= earliestUs,
  );
  const us = Math.max(earliestUs, Math.min(first?.input.atUs ?? toUs - RECOVERS_US, toUs - US_PER_S));
  return us - (us % (US_PER_S / 10));
}

export function findTrouble(
  ground: Ground,
  { nowUs, promise: invariantId }: JobOf<'trouble'>,
): Sliced<Trouble | string> {
  return invariantId === null ? findOutage(ground, nowUs) : findBreak(ground, nowUs, invariantId);
}

function* findBreak(ground: Ground, nowUs: number, invariantId: string): Sliced<Trouble | string> {
  const index = ground.model.invariants.findIndex(({ id }) => id === invariantId);
  const sim = ground.start(true);
  yield* runTo(sim, nowUs);
  const toUs = sim.world.invariants[index].brokenAtUs;
  if (toUs < 0) return 'The promise holds so far, so there is nothing to save.';
  const fromUs = startOf(ground, toUs);
  return {
    fromUs,
    toUs,
    endUs: toUs + AFTER_US,
    goal: { promise: invariantId, title: ground.model.invariants[index].title },
    rescues: rescuesOf(sim, ground.plan.inputs, fromUs, toUs),
    eventsPerSec: (sim.world.events * US_PER_S) / Math.max(1, nowUs),
  };
}

function* findOutage(ground: Ground, nowUs: number): Sliced<Trouble | string> {
  const { inputs } = ground.plan;
  const edges = inputs.map(({ atUs, untilUs }) =>
    untilUs !== null && untilUs < nowUs + RECOVERS_US ? untilUs : atUs,
  );
  const toUs = Math.max(nowUs, Math.max(0, ...edges) + AFTER_US);
  const fromUs = startOf(ground, toUs);
  const endUs = toUs + RECOVERS_US + JUDGED_US;
  const sim = yield* ground.before(fromUs, false);
  const { events } = sim.world;
  const bad = yield* served(sim, fromUs, toUs);
  const baselineSim = ground.start(false);
  baselineSim.setInputs([]);
  const usual = yield* served(baselineSim, fromUs, toUs);
  const baseline = yield* served(baselineSim, endUs - JUDGED_US, endUs);
  if (baseline.answered === 0)
    return 'No request is answered even without a fault, so there is nothing to save.';
  if (bad.failing <= usual.failing && bad.answered >= 0.9 * usual.answered)
    return 'No more requests fail than without a fault, so there is nothing to save.';
  // The tolerance shrinks with the outage, or a small outage would count as over from the start. It grows with the
  // baseline error rate, which varies between runs.
  const spare = Math.min(0.1, Math.max(0, (bad.failing - usual.failing) / 4, usual.failing));
  return {
    fromUs,
    toUs,
    endUs,
    goal: {
      mostFailing: Math.max(baseline.failing, usual.failing) + spare,
      leastAnswered: baseline.answered / 2,
    },
    rescues: rescuesOf(sim, inputs, fromUs, toUs),
    eventsPerSec: ((sim.world.events - events) * US_PER_S) / (toUs - fromUs),
  };
}

function* endsWell(sim: Simulation, { goal, endUs }: Trouble): Sliced<boolean> {
  if ('promise' in goal) {
    const state = sim.world.invariants[sim.model.invariants.findIndex(({ id }) => id === goal.promise)];
    const work = runTo(sim, endUs);
    while (state.brokenAtUs < 0 && !work.next().done) yield;
    return state.brokenAtUs < 0;
  }
  const { answered, failing } = yield* served(sim, endUs - JUDGED_US, endUs);
  return answered >= goal.leastAnswered && failing <= goal.mostFailing;
}

export function* runFutures(
  ground: Ground,
  { trouble, atUs, inputs, count }: JobOf<'futures'>,
): Sliced<Futures> {
  const sim = yield* ground.before(trouble.fromUs, 'promise' in trouble.goal);
  const failedBefore = failedIn(sim);
  yield* runTo(sim, atUs - 1);
  const moment = copyWorld(sim.world);
  sim.setInputs(inputs);
  const isOwnWell = yield* endsWell(sim, trouble);
  const sums = { well: 0, failed: 0 };
  for (let nth = 1; nth <= count; nth++) {
    const world = copyWorld(moment);
    world.seed = (moment.seed + nth) >>> 0;
    world.random = createStreams();
    sim.restore(world);
    if (yield* endsWell(sim, trouble)) sums.well++;
    sums.failed += failedIn(sim) - failedBefore;
    yield;
  }
  return { atUs, well: sums.well / count, failed: sums.failed / count, isOwnWell };
}
