/** Where a step pauses, the bracket of the schedule board has the number in the narration. */
import { expect, it } from 'vitest';
import { openLab } from '../../../labs/testing/open-lab';
import { sessionOf } from '../../../labs/testing/runs';
import type { Schedule } from '../../../nodes/scheduling/view';
import { runViewOf } from '../../../run/metrics/view';
import { pausedStep, stepStartsOf } from '../../widgets/testing/steps';
import { bracketsOf } from './labels';

it.each([
  [0, 'job-store.missed', 'missed'],
  [1, 'results.late', 'late'],
  [2, 'results.late', 'late'],
])('step %i counts %s', async (index, metric, fate) => {
  const [press] = stepStartsOf((await openLab('job-scheduler')).lab.scenario.seed);
  const view = runViewOf((await pausedStep('job-scheduler', index, press)).session);
  const [first] = bracketsOf(view.picture<Schedule>('schedule'));
  expect(first.says).toBe(`${view.count(metric, press.atSec)} runs ${fate}`);
});

it.each([11.1, 11.45, 11.8])(
  'the band of a crash at %d s lasts until a scheduler holds the lease',
  async (sec) => {
    const session = sessionOf((await openLab('job-scheduler')).lab, { inputs: [`${sec}s crash s1`] });
    session.advance(19.5e6);
    const { leaders, now } = runViewOf(session).picture<Schedule>('schedule');
    const [, vacancy, next] = leaders;
    expect(leaders.map(({ leader }) => leader !== '')).toEqual([true, false, true]);
    // The invariant notices a change at the next event of a node that it watches.
    const errors = [
      vacancy.from - now - (sec - 19),
      vacancy.length - (session.sim.node(next.leader).stateSinceUs / 1e6 - sec),
    ];
    expect(Math.max(...errors.map(Math.abs))).toBeLessThan(0.1);
  },
);
