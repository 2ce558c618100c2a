import { expect, it } from 'vitest';
import { exercises } from '../exercises/shared/list';
import { INVARIANTS, scenarioOf } from '../exercises/shared/scenario';
import { rightSolution } from '../exercises/testing/solutions';
import type { FromWorker } from '../protocol/messages';
import { loadParts } from '../scenario/model/parts';
import { createHeartbeatGuard } from './heartbeats';
import { chainSpec, rigWithRun } from './testing/rig';

it('a run with programs ends at 60 s, and goes on from an earlier time', async () => {
  const scenario = scenarioOf(exercises[0], rightSolution('echo'));
  await loadParts(scenario, INVARIANTS);
  const rig = await rigWithRun(chainSpec({ scenario, invariants: INVARIANTS }));
  await rig.ask('runUntil', { us: 600e6 });
  expect(rig.lastFrame.position.us).toBe(60e6);
  expect(rig.lastFrame.stopped).toContain('ends at 60 s');
  await rig.ask('seek', { us: 59e6 });
  expect(rig.lastFrame.stopped).toBeNull();
  rig.tick(100, 1_000);
  expect(rig.lastFrame.position.us).toBe(60e6);
});

it('signs of life come before the first event, now and then, and once the worker is free', () => {
  const posted: FromWorker[] = [];
  const waiting: (() => void)[] = [];
  let nowMs = 0;
  const guard = createHeartbeatGuard({
    post: (one) => posted.push(one),
    clockMs: () => nowMs,
    later: (one) => waiting.push(one),
  });
  expect(guard(() => posted.length)).toBe(1);
  while (nowMs < 300) guard(() => nowMs++);
  for (const action of waiting) action();
  guard(() => nowMs++);
  expect(posted).toEqual([true, true, false, true].map((isRunning) => ({ type: 'guest', isRunning })));
});
