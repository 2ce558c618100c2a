import { expect, it, vi } from 'vitest';
import { COMPUTED_LONG, KEPT_BUSY, RAN_LONG } from '../../nodes/own-code/shared/watchdog';
import { runnerFor } from '../testing/checks';
import { rightSolution, temptingSolution } from '../testing/solutions';
import { toleratingSlowExtensions } from './threads';
import type { CheckJob } from './types';

const run = await runnerFor('ids', rightSolution('ids'));
const [USUAL, STRETCH, BURST] = [{ seed: 1 }, { seed: 5 }, { seed: 10 }];

const stoppedOnce = (message: string, runner = run) =>
  toleratingSlowExtensions(
    vi.fn((job: CheckJob) => Promise.resolve(runner(job))).mockRejectedValueOnce(new Error(message)),
  );

it.each([KEPT_BUSY, RAN_LONG, COMPUTED_LONG])('an extended run is cut short by "%s"', async (alarm) => {
  for (const job of [STRETCH, BURST, run(STRETCH).trial]) {
    const { failure, extent } = await stoppedOnce(alarm)(job);
    expect([failure, extent.cutShort]).toEqual([null, 1]);
    expect(extent.longestRunSec).toBeLessThanOrEqual(12);
  }
});

it('its usual part is still judged', async () => {
  const wrong = await runnerFor('ids', temptingSolution('ids'));
  expect((await stoppedOnce(RAN_LONG, wrong)(BURST)).failure?.says).toContain('gave the id');
});

it('an alarm outside an extension rejects, as does any other error', async () => {
  const stuck = toleratingSlowExtensions(() => Promise.reject(new Error(KEPT_BUSY)));
  await expect(stuck(BURST)).rejects.toThrow(KEPT_BUSY);
  for (const job of [USUAL, { ...BURST, inputs: [] }, { ...BURST, moves: [] }])
    await expect(stoppedOnce(KEPT_BUSY)(job)).rejects.toThrow(KEPT_BUSY);
  await expect(stoppedOnce('Out of memory.')(BURST)).rejects.toThrow('Out of memory.');
});
