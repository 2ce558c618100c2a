/** Where a step pauses, the bracket of the schedule board has the number in the narration. */
import { expect, it } from 'vitest';
import { openLab } from '../../../labs/testing/open-lab';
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
