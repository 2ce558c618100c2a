/** Random schedules with loss, duplication, reordering and crashes. */
import { expect, it } from 'vitest';
import type { Simulation } from '../../kernel/simulation';
import { wrongEntries } from '../../nodes/gossip/group';
import { SCHEDULES, troubleIn } from '../testing/random-faults';
import { labOf } from './testing/small';

/** With short suspicions, members are declared dead and come back within a short run. */
const HASTY = { 'clients.ratePerSec': 0, 'members.suspicionFactor': 2 };
const lab = labOf(5);
const plan = {
  lab,
  invariants: lab.invariants,
  faultsEndMs: 12_000,
  answersWithinMs: 60_000,
  isWell: ({ world }: Simulation) => wrongEntries(world.nodes).length === 0,
};
const PATIENT = { timeout: 1_200_000 };

it(`${SCHEDULES} random schedules break no promise, and all agree within a minute`, PATIENT, () => {
  const settings = [
    HASTY,
    { ...HASTY, 'members.present': 3, 'members.helpers': 0 },
    { ...HASTY, 'members.order': 'random', 'members.exchangeMs': 3000 },
    { ...HASTY, 'members.suspicionFactor': 4, 'members.stretches': true },
  ];
  expect(troubleIn({ ...plan, settings })).toEqual([]);
});

it('the same holds with rounds of news and reports of helpers', PATIENT, () => {
  const settings = [{ ...HASTY, 'members.newsMs': 100, 'members.stretches': true, 'members.nacks': true }];
  expect(troubleIn({ ...plan, settings }, SCHEDULES / 10)).toEqual([]);
});

it.each([
  ['suspectsFirst', 'no time to refute'],
  ['keepsIncarnation', 'fell from'],
  ['callsDead', 'A minute after the last fault'],
  ['remembersDead', 'A stale update'],
  ['checksums', 'has only reached'],
])('such schedules find the mistake of turning %s off', PATIENT, (param, words) => {
  const found = troubleIn({ ...plan, settings: [{ ...HASTY, [`members.${param}`]: false }] }, 1_000);
  expect(found.join()).toContain(words);
});
