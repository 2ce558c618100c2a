/** A crash deletes what exists only in memory. The report counts that, and offers no fix that accepts it. */
import { expect, it } from 'vitest';
import { part, runSystem, systemOf, team } from '../../../labs/testing/own-system';
import { cardOf } from '../../../scenario/cards/cards';
import { builtIn as kinds } from '../../../scenario/model/parts';
import type { Scenario } from '../../../scenario/system/types';
import { makeReport } from '../report';
import { buildScenario, inThreadRunner, planOf, resultOf } from '../../testing/breaking';
import { runFault } from '../../testing/incidents';
import { findFixes } from './find-fixes';
import { outcomeOf, preferLossless, type Outcome } from './outcome';
import { candidatesFor } from './remedies';

/** 30 writes a second to 6 equally popular keys: after 3 s a key is unwritten with a chance of e^-15. */
const carts = (count: number, standby = false): Scenario =>
  systemOf(
    part('users', 'traffic-source', { to: 'api', ratePerSec: 30, writeRatio: 1, keys: 6, keySkew: 0 }),
    part('api', 'service', { workers: 40, serviceTimeMs: 5, data: 'carts' }),
    team('carts', count, 'cache', { ttlMs: 0, standby }),
  );

const crash = (scenario: Scenario, name: string): Outcome =>
  outcomeOf([runFault(scenario, { action: 'crash', part: name }, { toUs: 9_300_000 })]);

it.each([
  ['both halves', false, ['3s crash carts1', '3s crash carts2'], 6],
  ['the primary', true, ['3s crash carts1'], 0],
  ['the standby', true, ['3s crash carts2'], 0],
  ['primary and standby', true, ['3s crash carts1', '3s crash carts2'], 6],
  ['a primary that could not replicate', true, ['0s isolate carts2', '3s crash carts1'], 6],
])('counts the keys that are gone after a crash of %s', (_what, standby, inputs, lost) => {
  const { count } = runSystem(carts(2, standby), 4, inputs);
  expect(count('carts1.writesLost') + count('carts2.writesLost')).toBe(lost);
});

it('counts them in a row, and none for a cache beside a database', () => {
  expect(crash(carts(1), 'carts').incident.lostWrites).toEqual([6, 6]);
  const aside = buildScenario('clients service cache database clients>api api>cache api>db');
  expect(crash(aside, 'cache').incident.lostWrites).toEqual([0, 0]);
});

it('counts the messages in flight when a queue in memory dies with its consumer', () => {
  const scenario = systemOf(
    part('users', 'traffic-source', { to: 'api', ratePerSec: 1, arrivals: 'even', writeRatio: 1 }),
    part('api', 'service', { serviceTimeMs: 1, events: 'jobs' }),
    { ...part('jobs', 'queue', { memoryOnly: true, visibilityTimeoutMs: 20_000 }), zone: 'a' },
    {
      ...part('worker', 'service', {
        takesFrom: 'jobs',
        workers: 8,
        serviceTimeMs: 2000,
        serviceShape: 'constant',
      }),
      zone: 'a',
    },
  );
  // One message a second, for 2 s each: two are in flight, and none waits.
  expect(crash(scenario, 'a').incident.lostWrites).toEqual([2, 2]);
  expect(crash(scenario, 'jobs').incident.lostWrites).toEqual([0, 0]);
});

it.each([
  ['cache api>cache', 'cache', {}, false],
  ['cache database api>cache api>db', 'cache', {}, true],
  ['queue api>jobs', 'jobs', { 'jobs.memoryOnly': true }, false],
  ['queue api>jobs', 'jobs', {}, true],
  ['key-value api>store', 'store', { 'store.replicas': 1 }, false],
])(
  'tries more instances only where they do not split the only copy: %s, %s, %j',
  (steps, name, values, isTried) => {
    const scenario = buildScenario(`clients service clients>api ${steps}`, values);
    const card = resultOf(cardOf(scenario, name) ?? name);
    const candidates = candidatesFor({ kinds, scenario, card, isLost: true, needs: null, p99Ms: 200 });
    expect(candidates.some(({ means }) => means === 'more instances')).toBe(isTried);
  },
);

it('puts a fix that loses nothing before a better one that loses writes', () => {
  const lossy = { outcome: crash(carts(1), 'carts'), score: 0.1 };
  const lossless = { outcome: crash(carts(2, true), 'carts'), score: 0.5 };
  expect(preferLossless([lossy, lossless], [])).toEqual([lossless]);
  expect([preferLossless([lossy], [0.5]), preferLossless([lossy], [0.12])]).toEqual([[lossy], []]);
});

it('offers only the standby for a cache that is the only store @slow', { timeout: 120_000 }, async () => {
  const plan = planOf(
    systemOf(
      part('users', 'traffic-source', { to: 'api', ratePerSec: 10, writeRatio: 0.3, keys: 50 }),
      part('api', 'service', { workers: 4, serviceTimeMs: 50, data: 'carts' }),
      part('carts', 'cache', { ttlMs: 0, capacity: 10_000 }),
    ),
  );
  const runJob = inThreadRunner(plan);
  const { mends } = await findFixes(kinds, resultOf(await makeReport(plan, runJob)), runJob);
  const fixes = mends.filter((fix) => fix.part === 'carts');
  expect(fixes.map(({ says, incidents }) => [says, incidents?.after.lostWrites])).toEqual([
    ['Give carts a standby', [0, 0]],
  ]);
});
