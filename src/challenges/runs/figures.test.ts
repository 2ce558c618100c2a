import { expect, it } from 'vitest';
import { byId, drawn, judged } from '../testing/judged';
import type { Challenge } from '../shared/types';

it('the p95 of a group of clients is that of all their answers', { timeout: 60_000 }, async () => {
  const hundred = byId('hundred');
  const [time] = hundred.targets;
  const challenge: Challenge = {
    ...hundred,
    given: { ...hundred.given, clients: { part: 'clients', count: 4, params: { ratePerSec: 25 } } },
    targets: [time, { ...time, at: 'clients' }],
    untilSec: 10,
  };
  const { targets } = await judged(challenge, drawn(challenge), 1);
  const [all, group] = targets.map(({ worst }) => worst?.value);
  expect(all).toBeGreaterThan(0);
  expect(group).toBe(all);
});
