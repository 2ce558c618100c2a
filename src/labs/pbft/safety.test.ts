/** GT P-2: random schedules with loss, duplication, reordering and crashes, in which primaries also lie. */
import { expect, it } from 'vitest';
import { SCHEDULES, troubleIn } from '../testing/random-faults';
import { THREE } from './experiments';
import { lab } from './lab';

/** Short timeouts make many view changes and checkpoints in a short run. */
const HASTY = {
  'replicas.viewTimeoutMs': 200,
  'replicas.statusMs': 100,
  'replicas.checkpointEvery': 3,
  'clients.thinkTimeMs': 60,
  'clients.timeoutMs': 180,
};
const TWO_FACED = { ...HASTY, 'r1.behaviour': 'equivocating' };
const invariantIds = ['pbft-agreement', 'pbft-true-replies'];
const plan = { lab, invariants: invariantIds, faultsEndMs: 1200, answersWithinMs: 8000 };
const PATIENT = { timeout: 1_200_000 };

it(
  `${SCHEDULES} random schedules with up to f liars break no promise, and the cluster recovers`,
  PATIENT,
  () => {
    const settings = [
      HASTY,
      { ...HASTY, 'replicas.checkpointEvery': 20 },
      TWO_FACED,
      { ...HASTY, 'r2.behaviour': 'equivocating' },
      { ...HASTY, 'r2.behaviour': 'silent' },
      { ...HASTY, 'r3.behaviour': 'wrong-replies' },
      { ...TWO_FACED, 'replicas.present': 7, 'r2.behaviour': 'accomplice' },
    ];
    expect(troubleIn({ ...plan, settings })).toEqual([]);
  },
);

it.each([
  ['3f replicas', { ...TWO_FACED, ...THREE }],
  ['a second liar', { ...TWO_FACED, 'r2.behaviour': 'accomplice' }],
  ['forgotten certificates', { ...HASTY, 'replicas.forgetsPrepared': true }],
  ['execution when prepared', { ...HASTY, 'replicas.executesPrepared': true }],
])('such schedules find the impact of %s @slow', PATIENT, (_name, knobs) => {
  expect(troubleIn({ ...plan, settings: [knobs] }, 1_000).join()).toContain('Two honest replicas differ');
});
