/** A sweep of 20 points with 20 seeds each, every run of a minute: several numbers of servers at several rates. */
import { lab } from '../../labs/load-balancing/lab';
import { Sweeper } from '../../run/sweep/sweep';
import { runCount, type SweepPlan } from '../../run/shared/sweep/sweep-plan';
import { builtIn } from '../../scenario/model/parts';
import { check, sized } from './measure';

const plan: SweepPlan = {
  lab: 'load-balancing',
  scenario: lab.scenario,
  invariants: [],
  knobs: {},
  axes: [
    { target: 'servers.present', values: [1, 2, 3, 4] },
    { target: 'clients.ratePerSec', values: [20, 30, 40, 50, 60] },
  ],
  seeds: [1, 20],
  inputs: [],
  inputWords: [],
  untilUs: 60_000_000,
};

/** Seconds on one core. */
export function wholeSweep(): number {
  const sweeper = new Sweeper(builtIn, plan, ['hash', 'invariants']);
  const started = performance.now();
  for (let run = 0; run < sized(runCount(plan)); run++)
    check('requests.completed' in sweeper.run(run).summary.metrics, 'A run has answered nothing.');
  return (performance.now() - started) / 1000;
}
