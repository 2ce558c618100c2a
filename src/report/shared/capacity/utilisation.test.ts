import { expect, it } from 'vitest';
import { US_PER_S } from '../../../kernel/shared/time';
import { compare, type RunTrial } from '../comparing';
import { buildScenario, inThreadRunner, planOf } from '../../testing/breaking';
import { findCapacityNear } from './capacity';

it.each([
  ['cores', { 'api.workers': 200, 'api.cores': 2 }],
  ['workers', { 'api.workers': 2 }],
])('finds no capacity above the load that fills the %s, though a long queue hides it', async (_, pool) => {
  const run = inThreadRunner(
    planOf(
      buildScenario('clients service clients>api', {
        'clients.ratePerSec': 80,
        'clients.arrivals': 'even',
        'api.serviceTimeMs': 10,
        'api.serviceShape': 'constant',
        'api.queueCapacity': 1000,
        ...pool,
      }),
    ),
  );
  const window = { fromUs: 2 * US_PER_S, toUs: 8 * US_PER_S };
  const usual = { ...window, seed: 1, fault: null, limitUs: US_PER_S / 2, mostEvents: 1_000_000 };
  const baseline = await run({ does: 'trial', ...usual });
  const runTrial: RunTrial = async (fault, _seed, change) => {
    const trial = { ...usual, fault, ...change };
    return compare(trial, await run({ does: 'trial', ...trial }), baseline);
  };
  const { load } = await findCapacityNear(await run({ does: 'survey', ...window }), baseline, runTrial);
  expect(load?.full).toEqual(['api']);
  // Two at a time, 10 ms each.
  expect(Math.abs((load?.perSec[1] ?? 0) / 200 - 1)).toBeLessThan(0.015);
});
