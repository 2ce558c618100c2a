/** GT P-6: random schedules with loss, duplication, reordering and crashes. */
import { expect, it } from 'vitest';
import { SCHEDULES, troubleIn } from '../testing/random-faults';
import { lab } from './lab';

/** Impatient servers make many ballots in a short run. */
const HASTY = {
  'servers.patienceMs': 150,
  'servers.spreadMs': 200,
  'clients.thinkTimeMs': 60,
  'clients.attemptTimeoutMs': 200,
};
const THREE = { ...HASTY, 'servers.present': 3 };
const plan = { lab, invariants: lab.invariants, faultsEndMs: 1200, answersWithinMs: 5000 };
const PATIENT = { timeout: 1_200_000 };

it(`${SCHEDULES} random schedules break no promise, and the cluster recovers`, PATIENT, () => {
  const settings = [
    THREE,
    { ...THREE, 'servers.diskMs': 5 },
    { ...HASTY, 'servers.present': 4, 'servers.promiseQuorum': 3, 'servers.voteQuorum': 2 },
    HASTY,
  ];
  expect(troubleIn({ ...plan, settings })).toEqual([]);
});

it.each([
  ['takesAnyValue', true],
  ['forgetsVotes', true],
  ['voteQuorum', 1],
])('such schedules find the mistake %s @slow', PATIENT, (param, value) => {
  const found = troubleIn({ ...plan, settings: [{ ...THREE, [`servers.${param}`]: value }] }, 1_000);
  expect(found.join()).toContain('Two values were chosen');
});
