import { expect, it } from 'vitest';
import { at, during } from '../../../kernel/testing/tiny';
import { readStatusOf } from './read-status';
import { runCluster, serverIds, type ClusterRun } from './testing/cluster';

const S1_LEADS = at(1, 'do', 's1', 'forceTimeout');

function statuses(run: ClusterRun): (string | undefined)[] {
  return serverIds(3).map((id) => readStatusOf(run.server(id), run.sim.world)?.text);
}

it('serves a stale value while cut off, and none after a restart, until the leader reaches it', () => {
  const run = runCluster({ servers: 3, server: { reads: 'follower' }, client: { sessions: 0 } }, [
    S1_LEADS,
    at(100, 'do', 'c1', 'write'),
    during(300, 600, 'isolate', 's3'),
    at(310, 'do', 'c1', 'write'),
    during(510, 520, 'crash', 's3'),
  ]);
  for (const [ms, status] of [
    [500, 'serves x=1, 1 behind'],
    [550, 'serves x=∅, 3 behind'],
    [2000, 'serves x=2, 0 behind'],
  ] as const) {
    run.until(ms);
    expect(statuses(run)).toEqual(['serves x=2, 0 behind', 'serves x=2, 0 behind', status]);
  }
});

it('redirects spread reads to the leader until a live switch, and then serves each in two hops of 5 ms', () => {
  const client = { spreadsReads: true, writeRatio: 0, thinkTimeMs: 10, sessions: 1 };
  const run = runCluster(
    { servers: 3, client },
    [S1_LEADS, at(1000, 'set', 'servers.reads', 'follower')],
    999,
  );
  expect(statuses(run)).toEqual([expect.stringMatching(/(awaits?|needs 2) acks/), undefined, undefined]);
  run.until(1500);
  const latenciesMs = (fromMs: number, toMs: number): Set<number> =>
    new Set(
      run
        .client('c1')
        .durable.history.items.filter(
          ({ invokedUs, endedUs }) => invokedUs > 1000 * fromMs && endedUs < 1000 * toMs,
        )
        .map(({ invokedUs, endedUs }) => (endedUs - invokedUs) / 1000),
    );
  // The leader's heartbeats add two hops, and a redirect two more.
  expect(latenciesMs(200, 1000)).toEqual(new Set([20, 30]));
  expect(latenciesMs(1000, 1500)).toEqual(new Set([10]));
});

it('shows a lease until 150 ms / 1.1 after the last acknowledged heartbeat at the latest', () => {
  const run = runCluster(
    { servers: 3, server: { reads: 'lease' } },
    [S1_LEADS, at(500, 'isolate', 's1')],
    510,
  );
  expect(statuses(run)[0]).toMatch(/^reads at once for/);
  run.until(637);
  expect(statuses(run)[0]).toMatch(/^no lease/);
});

it('shows a read with the two acknowledgements that a minority of five can give', () => {
  const client = { sessions: 0, firstServer: 's1' };
  const crashes = ['s3', 's4', 's5'].map((id) => at(100, 'crash', id));
  const run = runCluster({ client }, [S1_LEADS, ...crashes, at(110, 'do', 'c1', 'read')], 200);
  expect(readStatusOf(run.server('s1'), run.sim.world)).toMatchObject({
    text: '1 read awaits acks',
    acks: [true, true, false],
  });
});
