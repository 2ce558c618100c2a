// @quick
import { describe, expect, it } from 'vitest';
import { differences } from '../machine/testing/same-steps';
import { createServer, emptyDisk, handle, type Ballot, type Effect, type PaxosMessage } from './index';
import { compiled, machine, type RoleEvent } from './machine';
import { Cluster, SETTINGS, started } from './testing/cluster';

const ballot = (round: number, by: string): Ballot => ({ $shared: true, round, by });
const value = { $shared: true, name: 'apple', command: null, round: 1 } as const;

/** The types of the effects at s2 that reach its disk or another server. */
function answerOf(cluster: Cluster, message: PaxosMessage): string[] {
  const effects = cluster.tell('s2', { type: 'message', from: message.ballot.by, message });
  return effects.flatMap((one) =>
    one.type === 'send' ? one.message.type : one.type === 'persist' ? 'disk' : [],
  );
}

const answersIn = (effects: readonly Effect[]) =>
  effects.flatMap((one) => (one.type === 'respond' ? one.answer : []));

describe('ballots', () => {
  it('[PAX1] [MA1] the table of roles is that of XState', () => {
    const events = [true, false].flatMap((fact): RoleEvent[] => [
      { type: 'starts', isMember: fact },
      { type: 'promiseArrives', hasQuorum: fact },
      { type: fact ? 'patienceEnds' : 'higherBallot' },
    ]);
    expect(differences(machine, compiled, events)).toEqual([]);
  });

  it('[PAX1] a ballot is not used again after a restart, even when the promise is lost', () => {
    const cluster = new Cluster();
    cluster.lead('s1');
    cluster.servers.s1 = started('s1', { ...SETTINGS, forgetsPromise: true }, cluster.servers.s1.durable);
    cluster.lead('s1');
    expect(cluster.servers.s1.durable.own).toEqual(ballot(2, 's1'));
  });

  it('a server that forgets its promise reports that only when it had made one', () => {
    const cluster = new Cluster();
    const forgets = (id: string): boolean => {
      const server = createServer(id, { ...SETTINGS, forgetsPromise: true }, cluster.servers[id].durable);
      return handle(server, { type: 'start' }, () => 0).some(({ type }) => type === 'forgot');
    };
    expect(forgets('s2')).toBe(false);
    cluster.lead('s1', 's2');
    expect(forgets('s2')).toBe(true);
  });

  it('[PAX2] [PAX4] an acceptor answers a repeated question again, and refuses a lower ballot after a restart', () => {
    const cluster = new Cluster();
    const prepare = { type: 'prepare', ballot: ballot(1, 's3'), firstSlot: 1 } as const;
    expect(answerOf(cluster, prepare)).toEqual(['disk', 'promise']);
    expect(answerOf(cluster, prepare)).toEqual(['disk', 'promise']);
    cluster.restart('s2');
    expect(answerOf(cluster, { ...prepare, ballot: ballot(1, 's1') })).toEqual(['refused']);
  });

  it('[PAX3] [PAX4] a vote raises the promise', () => {
    const cluster = new Cluster();
    const accept = { type: 'accept', ballot: ballot(2, 's3'), slot: 1, value, learnt: 0 } as const;
    expect(answerOf(cluster, accept)).toEqual(['disk', 'accepted']);
    expect(answerOf(cluster, { ...accept, ballot: ballot(1, 's1') })).toEqual(['refused']);
  });

  it('[PAX5] a new leader proposes again what it finds, and fills holes with no-ops', () => {
    const cluster = new Cluster();
    cluster.lead('s1', 's2', 's3');
    cluster.write('s1', 1);
    cluster.settle();
    cluster.write('s1', 2);
    cluster.settle('s1', 's2');
    cluster.lead('s3', 's2');
    expect(cluster.logOf('s3')).toEqual(['no-op', '2']);
  });

  it('[PAX5] [PAX6] a write is applied without the earlier write of the same leader', () => {
    const cluster = new Cluster();
    cluster.lead('s1', 's2', 's3');
    cluster.write('s1', 1);
    cluster.write('s1', 2);
    cluster.settle();
    cluster.lead('s2', 's3');
    cluster.write('s2', 3);
    cluster.settle('s2', 's3');
    cluster.lead('s3', 's1');
    expect(cluster.logOf('s3')).toEqual(['3', '2']);
  });

  it('[PAX6] [PAX7] a follower names the leader, and a leader that hears of a higher ballot answers unknown', () => {
    const cluster = new Cluster();
    cluster.lead('s1', 's2', 's3');
    expect(answersIn(cluster.write('s2', 1))).toEqual([{ outcome: 'redirect', leader: 's1' }]);
    cluster.write('s1', 2);
    const message = { type: 'refused', ballot: ballot(2, 's3') } as const;
    const effects = cluster.tell('s1', { type: 'message', from: 's2', message });
    expect(answersIn(effects)).toEqual([{ outcome: 'unknown', leader: '' }]);
    // [PAX9] The votes still count.
    cluster.settle('s1', 's2');
    expect([cluster.servers.s1.role, cluster.logOf('s1')]).toEqual(['follower', ['2']]);
  });

  it('a server without members neither promises nor votes', () => {
    const cluster = new Cluster();
    cluster.servers.s2 = started('s2', SETTINGS, emptyDisk([]));
    expect(answerOf(cluster, { type: 'prepare', ballot: ballot(1, 's3'), firstSlot: 1 })).toEqual([]);
  });
});

describe('learning', () => {
  it('[PAX10] a follower does not learn its vote from another ballot, but asks for the chosen value', () => {
    const cluster = new Cluster();
    cluster.lead('s1', 's2', 's3');
    cluster.write('s1', 1);
    cluster.settle();
    cluster.lead('s2', 's3');
    cluster.write('s2', 2);
    cluster.settle('s2', 's3');
    cluster.tell('s2', { type: 'heartbeat' });
    cluster.settle('s1', 's2');
    expect(cluster.logOf('s1')).toEqual(['2']);
  });

  it('[PAX11] a lost proposal is sent again with the second heartbeat', () => {
    const cluster = new Cluster();
    cluster.lead('s1', 's2', 's3');
    cluster.write('s1', 1);
    cluster.settle();
    const logs = [1, 2].map(() => {
      cluster.tell('s1', { type: 'heartbeat' });
      cluster.settle('s1', 's2');
      return cluster.logOf('s1');
    });
    expect(logs).toEqual([[], ['1']]);
  });
});
