import { beforeAll, expect, it } from 'vitest';
import { part, runSystem, systemOf } from '../../labs/testing/own-system';
import { buildModel } from './build';
import { builtIn, loadAllParts } from './parts';

beforeAll(loadAllParts);

function systemWith(latencyMs: number, params = {}) {
  const system = systemOf(
    part('clients', 'traffic-source', { to: 'api', ratePerSec: 10, keys: 3 }),
    part('api', 'service', { data: 'cache db', ...params }),
    part('cache', 'cache'),
    part('db', 'database'),
  );
  return { ...system, links: [{ between: ['api', 'cache'] as const, latencyMs }] };
}

it.each([
  [1, {}, 50],
  [40, {}, 240],
  [40, { cacheTimeoutMs: 50 }, 50],
  [40, { data: 'cache' }, 50],
])('a cache %i ms away from a service with %j has a timeout of %i ms', (latencyMs, params, timeoutMs) => {
  expect(buildModel(builtIn, systemWith(latencyMs, params)).nodes[1].params.cacheTimeoutMs).toBe(timeoutMs);
});

it('a distant cache takes the reads off its database', () => {
  const run = runSystem(systemWith(40), 10);
  expect(run.count('db.reads')).toBeLessThan(run.count('requests.completed') / 5);
});
