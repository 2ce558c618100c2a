// @quick
import { expect, it } from 'vitest';
import { run } from './main';

it('checks the key of a sent request against the settings of the run', () => {
  const request = '0.5s do clients request read 70';
  const options = { until: '2s', inputs: [request] };
  expect(() => run('cache-patterns', options)).toThrow('clients has no key 70: use a number from 0 to 52.');
  for (const more of [{ set: { 'clients.keys': 80 } }, { inputs: ['0.1s set clients.keys 80', request] }])
    expect(run('cache-patterns', { ...options, ...more }).told).toContain(
      'You sent a read of key 70: it succeeded.',
    );
}, 60_000);
