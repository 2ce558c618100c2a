/** The signals of a run over time, for `run --json --signals`. */
import { Simulation } from '../kernel/simulation';
import { US_PER_S } from '../kernel/shared/time';
import { allWindows } from '../run/metrics/whole-run';
import { modelAt } from '../run/sweep/sweep';
import type { SweepPlan } from '../run/shared/sweep/sweep-plan';
import type { Catalogue } from '../scenario/model/catalogue';
import type { SignalScope } from '../scenario/lab/signals';
import type { SignalSeries } from './types';

/** The metrics keep windows of a second for a little longer than this, and then merge them. */
const READ_EVERY_US = 60 * US_PER_S;
/** A run that would have more windows gets longer ones. Each length divides `READ_EVERY_US`. */
const MOST_WINDOWS = 86_400;
const WINDOWS_US = [1, 10, 60].map((sec) => sec * US_PER_S);

/** Makes the first run of a plan once more, without hash and invariants, and reads its windows as it goes. */
export function signalSeries(catalogue: Catalogue, plan: SweepPlan, scope: SignalScope): SignalSeries {
  const windowUs = WINDOWS_US.find((us) => plan.untilUs <= us * MOST_WINDOWS) ?? READ_EVERY_US;
  const model = modelAt(catalogue, plan, 0);
  const sim = new Simulation(model, { seed: plan.seeds[0], without: ['hash', 'invariants'] });
  sim.setInputs(plan.inputs);
  const series: SignalSeries = {
    atSec: [],
    offered: [],
    throughput: [],
    errorRate: [],
    p50Ms: [],
    p99Ms: [],
    hitRatio: [],
  };
  const endUs = plan.untilUs - (plan.untilUs % windowUs);
  for (let fromUs = 0; fromUs < endUs; fromUs += READ_EVERY_US) {
    const toUs = Math.min(endUs, fromUs + READ_EVERY_US);
    // Events at the very end belong to the next window.
    sim.advance(toUs - 1, Infinity);
    const run = { model, sim, playheadUs: toUs };
    for (const one of allWindows(run, scope, { windowUs, originUs: 0 }, { fromUs, toUs })) {
      series.atSec.push(one.toUs / US_PER_S);
      for (const rate of ['offered', 'throughput', 'errorRate'] as const) series[rate].push(one[rate]);
      for (const name of ['p50Ms', 'p99Ms', 'hitRatio'] as const)
        series[name].push(Number.isNaN(one[name]) ? null : one[name]);
    }
  }
  return series;
}
