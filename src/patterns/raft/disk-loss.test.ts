// @quick
import { describe, expect, it } from 'vitest';
import { lastIndex, type RaftSettings } from './index';
import { Cluster, ids, type Flying } from './testing/cluster';

/** s1 leads, and all three servers have 4 entries: the no-op and 3 writes. */
function filled(settings: Partial<RaftSettings> = {}): Cluster {
  const cluster = new Cluster(ids(3), settings);
  cluster.timeOut('s1');
  cluster.settle();
  for (const value of [1, 2, 3]) cluster.write('s1', value);
  cluster.settle();
  return cluster;
}

/** Plays a round of heartbeats. @returns the messages to and from s2 */
function playRound(cluster: Cluster): Flying[] {
  const before = cluster.sent.length;
  cluster.heartbeat('s1');
  cluster.settle();
  return cluster.sent.slice(before).filter(({ from, to }) => from === 's2' || to === 's2');
}

function expectRefilled(cluster: Cluster): void {
  expect(lastIndex(cluster.server('s2').durable)).toBe(4);
  expect(cluster.server('s2').store.values.get(0)).toBe(3);
  expect(playRound(cluster)).toHaveLength(2);
}

describe('[RAFT28] a follower that has lost its disk', () => {
  // Each request has one reply. With hints: the heartbeat, then all entries or the snapshot. Without: one request for
  // each previous index from 4 down to 0.
  it.each([
    [{}, 4],
    [{ snapshotEntries: 1 }, 4],
    [{ votesTwice: true }, 4],
    [{ conflictHints: false }, 10],
  ])('is refilled with %o in %i messages, each time', (settings, messages) => {
    const cluster = filled(settings);
    for (let losses = 0; losses < 2; losses++) {
      cluster.wipe('s2');
      expect(playRound(cluster)).toHaveLength(messages);
      expectRefilled(cluster);
    }
  });

  it('is refilled when a delayed request has given it the first entry', () => {
    const cluster = filled();
    cluster.wipe('s2');
    cluster.flying = cluster.sent
      .filter(({ to, message }) => to === 's2' && message.type === 'append')
      .slice(0, 1);
    cluster.settle();
    expect(cluster.terms('s2')).toEqual([1]);
    playRound(cluster);
    expectRefilled(cluster);
  });

  it('is refilled when its confirmations from before the loss arrive after its refusal', () => {
    const cluster = filled();
    const confirmations = cluster.sent.filter(({ from }) => from === 's2');
    cluster.wipe('s2');
    cluster.heartbeat('s1');
    cluster.pass('s1', 's2');
    cluster.pass('s2', 's1');
    cluster.flying = confirmations;
    cluster.settle(['s1', 's2']);
    playRound(cluster);
    expectRefilled(cluster);
  });

  it('gets nothing again for a duplicate of its refusal', () => {
    const cluster = filled();
    cluster.wipe('s2');
    const [, refusal] = playRound(cluster);
    expect(refusal.message).toMatchObject({ ok: false });
    cluster.let('s1', { type: 'message', ...refusal });
    expect(cluster.flying).toEqual([]);
    expect(cluster.server('s1').peers[0]).toMatchObject({ id: 's2', match: 4 });
  });
});
