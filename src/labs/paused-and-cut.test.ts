/** A pause of a server does not change how many requests a cut link loses [K-N5]. */
import { expect, it } from 'vitest';
import { part, runSystem, systemOf } from './testing/own-system';

const system = {
  ...systemOf(
    part('clients', 'traffic-source', { to: 'api', ratePerSec: 100, timeoutMs: 5000 }),
    part('api', 'service', { workers: 500, serviceTimeMs: 1 }),
  ),
  links: [{ between: ['clients', 'api'] as const, latencyMs: 500 }],
};
const timedOut = (...inputs: string[]): number => runSystem(system, 12, inputs).count('requests.timedOut');

it.each([
  ['2s..2.5s cut clients->api', '1.9s..3s pause api'],
  ['3.99s..4.01s cut clients->api', '2s..4s pause api'],
])('%s loses as many requests with %s', (cut, pause) => {
  const lost = timedOut(cut);
  expect(lost).toBeGreaterThan(0);
  expect([timedOut(pause), timedOut(pause, cut)]).toEqual([0, lost]);
});
