import { expect, it } from 'vitest';
import { US_PER_S } from '../../../kernel/shared/time';
import { consumerIn, runCluster } from '../testing/log-cluster';

/** The committed offsets that lie inside a poll, over polls that take several seconds each. */
function commitsInsidePolls(commitEveryMs: number): { inside: number[]; last: number } {
  const params = { c1: { commitEveryMs, pollRecords: 10, serviceTimeMs: 400, serviceShape: 'constant' } };
  const sim = runCluster({ consumers: 1, partitions: 1, params }, 0);
  const starts = new Map<number, number>();
  const inside: number[] = [];
  let last = -1;
  for (let tenths = 1; tenths <= 200; tenths++) {
    sim.advance((tenths * US_PER_S) / 10);
    const { poll, readings } = consumerIn(sim, 'c1');
    if (!poll) continue;
    const start = starts.get(poll.upTo) ?? poll.from;
    starts.set(poll.upTo, start);
    last = readings[0].committed;
    if (last > start) inside.push(last);
  }
  return { inside, last };
}

it('commits only after a whole poll when it has no interval', () => {
  const { inside, last } = commitsInsidePolls(0);
  expect(inside).toEqual([]);
  expect(last).toBeGreaterThan(10);
});

it('commits in the middle of a poll when its interval is over', () => {
  expect(commitsInsidePolls(1000).inside).not.toEqual([]);
});
