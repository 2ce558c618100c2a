// @quick
/** Single servers under messages that random schedules seldom make. The lab's tests run whole clusters. */
import { describe, expect, it } from 'vitest';
import { differences, withFacts } from '../machine/testing/same-steps';
import { isNewer } from './discovery';
import { isBetter } from './election';
import { differenceFor, laterSnapshot, NO_SNAPSHOT, type Change, type Stored } from './history';
import { createServer, emptyDisk, handle, roleChart, zxidText } from './index';
import type { Durable, ZabEvent, ZabMessage, ZabServer, ZabSettings } from './index';
import { compiled, machine, type RoleEvent } from './machine';
import type { FromFollower, FromLeader } from './messages';
import { zxidOf } from './zxid';

const SETTINGS: ZabSettings = {
  $shared: true,
  tickUs: 200_000,
  pingsPerTick: 1,
  silentTicks: 5,
  settleUs: 200_000,
  keptChanges: 2,
  counterBits: 32,
  keepsEpoch: false,
  acksEarly: false,
  writesEpochFirst: false,
  ignoresGaps: false,
  ignoresSeen: false,
};

function changeOf(epoch: number, counter: number): Change {
  const result = { $shared: true, ok: true, value: counter } as const;
  return { $shared: true, zxid: zxidOf(epoch, counter), session: 'c', serial: counter, key: 0, result };
}

/** Gives an event to a server whose disk takes no time. @returns the messages that it sends */
function give(server: ZabServer, event: ZabEvent): ZabMessage[] {
  return handle(server, event).flatMap((effect) => {
    if (effect.type === 'write') return give(server, { type: 'written' });
    return effect.type === 'send' ? [effect.message] : [];
  });
}

function tell(server: ZabServer, from: string, message: ZabMessage): ZabMessage[] {
  return give(server, { type: 'message', from, message });
}

function packet(epoch: number, number: number, says: FromLeader | FromFollower): ZabMessage {
  return { connection: 1, epoch, number, ...says };
}

function voteFor(leader: string, currentEpoch = 0, zxid = 0): ZabMessage {
  return {
    kind: 'notification',
    round: 1,
    hasDecided: false,
    vote: { $shared: true, leader, currentEpoch, zxid },
  };
}

/** One of the servers a, b and c, which has just started. */
function started(id: string, disk: Partial<Durable> = {}): ZabServer {
  const server = createServer(id, SETTINGS, { ...emptyDisk(['a', 'b', 'c']), ...disk });
  give(server, { type: 'start' });
  return server;
}

/** The server has decided for c. */
function decided(id: string, disk: Partial<Durable> = {}): ZabServer {
  const server = started(id, disk);
  tell(server, id === 'c' ? 'a' : 'c', voteFor('c'));
  give(server, { type: 'settle' });
  return server;
}

/** c is elected, and a has connected with this accepted epoch. */
function elected(acceptedEpoch: number): ZabServer {
  const server = decided('c', { acceptedEpoch: 2 });
  tell(server, 'a', { kind: 'followerInfo', connection: 1, acceptedEpoch });
  return server;
}

/** c leads epoch 3, with a as its follower. */
function leader(): ZabServer {
  const server = elected(0);
  tell(server, 'a', packet(3, 1, { kind: 'ackEpoch', isNew: true, currentEpoch: 0, zxid: 0 }));
  tell(server, 'a', packet(3, 2, { kind: 'ackNewLeader', zxid: 0 }));
  return server;
}

/** a follows c in epoch 3. */
function follower(): ZabServer {
  const server = decided('a');
  tell(server, 'c', packet(3, 1, { kind: 'leaderInfo' }));
  tell(
    server,
    'c',
    packet(3, 2, { kind: 'newLeader', difference: { snapshot: null, keep: 0, changes: [] } }),
  );
  tell(server, 'c', packet(3, 3, { kind: 'upToDate', zxid: 0 }));
  return server;
}

it('[ZAB1] [MA1] the table of roles is that of XState', () => {
  const types = roleChart.edges.map(({ event }) => event);
  const events = withFacts<RoleEvent>(types, ['isMember', 'isChosen', 'hasMajority']);
  expect(differences(machine, compiled, events)).toEqual([]);
});

describe('election', () => {
  it.each([
    ['a higher epoch before a higher zxid', voteFor('a', 3, zxidOf(1, 1)), 'a'],
    ['a higher zxid before a higher number', voteFor('a', 2, zxidOf(2, 2)), 'a'],
    ['the higher number among equals', voteFor('c', 2, zxidOf(2, 1)), 'c'],
    ['itself before a lower number', voteFor('a', 2, zxidOf(2, 1)), 'b'],
    ['itself before an older log', voteFor('c', 2, 0), 'b'],
  ])('[ZAB3] a server chooses %s', (_what, vote, chosen) => {
    const server = started('b', { currentEpoch: 2, log: [changeOf(2, 1)] });
    tell(server, 'a', vote);
    expect(server.vote.leader).toBe(chosen);
  });

  it('[ZAB4] a better vote starts the wait anew', () => {
    const server = started('a');
    tell(server, 'b', voteFor('b'));
    const effects = handle(server, { type: 'message', from: 'c', message: voteFor('c') });
    expect(effects.map(({ type }) => type)).toEqual(['stopSettling', 'send', 'send', 'setTimer']);
  });
});

describe('discovery', () => {
  it('GT P-7 [ZAB6] the new epoch is the highest accepted one plus one', () => {
    expect([0, 7].map((epoch) => elected(epoch).durable.acceptedEpoch)).toEqual([3, 8]);
  });

  it('[ZAB7] a follower that had accepted the epoch before does not count', () => {
    const [answer] = tell(decided('a', { acceptedEpoch: 3 }), 'c', packet(3, 1, { kind: 'leaderInfo' }));
    const server = elected(0);
    tell(server, 'a', answer);
    expect([answer, server.role]).toMatchObject([{ kind: 'ackEpoch', isNew: false }, 'elected']);
  });

  it('[ZAB7] the leader gives up when a follower has a newer history', () => {
    const server = elected(0);
    tell(server, 'a', packet(3, 1, { kind: 'ackEpoch', isNew: true, currentEpoch: 0, zxid: 1 }));
    expect(server.role).toBe('looking');
  });

  it('[ZAB8] the leader gives up when a server has accepted a later epoch', () => {
    const server = leader();
    tell(server, 'b', { kind: 'followerInfo', connection: 1, acceptedEpoch: 4 });
    expect(server.role).toBe('looking');
  });

  it('[ZAB8] a leader that keeps its epoch goes on without that server', () => {
    const server = leader();
    const { role } = server;
    server.settings = { ...SETTINGS, keepsEpoch: true };
    tell(server, 'b', { kind: 'followerInfo', connection: 1, acceptedEpoch: 4 });
    expect(server.role).toBe(role);
    expect(server.leading?.peers.filter(({ acceptedEpoch }) => acceptedEpoch === 4)).toEqual([]);
  });
});

it.each([
  ['a difference', zxidOf(1, 2), 'keep 1.2, add 3.1'],
  ['a truncation', zxidOf(1, 5), 'keep 1.2, add 3.1'],
  ['a truncation of a whole epoch', zxidOf(2, 1), 'keep 1.2, add 3.1'],
  ['nothing', zxidOf(3, 1), 'keep 3.1, add '],
  ['a snapshot', 0, 'snapshot 1.1, add 1.2 3.1'],
])('[ZAB9] a follower gets %s', (_what, theirs, wanted) => {
  const first: Stored = { acceptedEpoch: 3, currentEpoch: 3, snapshot: NO_SNAPSHOT, log: [changeOf(1, 1)] };
  const stored = { ...first, snapshot: laterSnapshot(first, 1), log: [changeOf(1, 2), changeOf(3, 1)] };
  const { snapshot, keep, changes } = differenceFor(stored, theirs);
  const added = changes.map(({ zxid }) => zxidText(zxid)).join(' ');
  expect(`${snapshot ? 'snapshot' : 'keep'} ${zxidText(keep)}, add ${added}`).toBe(wanted);
});

describe('broadcast', () => {
  it('[ZAB12] a change builds on open proposals, and a repeated write makes none', () => {
    const server = leader();
    const write = { $shared: true, kind: 'write', key: 0, value: 1 } as const;
    const swap = { $shared: true, kind: 'cas', key: 0, expected: 1, value: 2 } as const;
    for (const [token, operation] of [write, swap, write].entries())
      give(server, {
        type: 'client',
        token,
        seen: 0,
        request: { session: operation.kind, serial: 1, operation },
      });
    expect(server.delivered).toBe(0);
    expect(server.memory.log.map(({ result }) => result)).toMatchObject([
      { value: 1 },
      { ok: true, value: 2 },
    ]);
  });

  it('GT P-7 [ZAB16] a follower refuses a proposal of an older epoch', () => {
    const server = follower();
    const answers = tell(server, 'c', packet(2, 4, { kind: 'proposal', change: changeOf(2, 1) }));
    expect([answers, server.memory.log]).toMatchObject([[{ kind: 'close' }], []]);
  });

  it('[ZAB16] a follower ignores a copy, and leaves at a gap', () => {
    const server = follower();
    for (const number of [4, 4, 6])
      tell(server, 'c', packet(3, number, { kind: 'proposal', change: changeOf(3, number - 3) }));
    expect([server.role, server.memory.log.length]).toEqual(['looking', 1]);
  });

  it('[ZAB17] a proposal is acknowledged when it is on disk', () => {
    const server = follower();
    const message = packet(3, 4, { kind: 'proposal', change: changeOf(3, 1) });
    expect(handle(server, { type: 'message', from: 'c', message }).map(({ type }) => type)).toEqual([
      'setTimer',
      'write',
    ]);
    expect(server.durable.log).toEqual([]);
    expect(give(server, { type: 'written' })).toMatchObject([{ kind: 'ack', zxid: zxidOf(3, 1) }]);
  });

  it('[ZAB18] old changes go into the snapshot, and a restart begins there', () => {
    const server = follower();
    for (let i = 1; i <= 5; i++)
      tell(server, 'c', packet(3, 3 + i, { kind: 'proposal', change: changeOf(3, i) }));
    tell(server, 'c', packet(3, 9, { kind: 'commit', zxid: zxidOf(3, 4) }));
    tell(server, 'c', packet(3, 10, { kind: 'ping' }));
    const { delivered, store, memory } = createServer('a', SETTINGS, server.durable);
    expect([delivered, store.values.get(0), memory.log.length]).toEqual([2, 2, 3]);
  });
});

it('[ZAB3] [ZAB7] the election and discovery order histories alike', () => {
  const server = createServer('s1', SETTINGS, emptyDisk(['s1']));
  const zxids = [zxidOf(1, 9), zxidOf(1, 10), zxidOf(2, 1)];
  const votes = [1, 2, 3].flatMap((currentEpoch) =>
    zxids.map((zxid) => ({ $shared: true, leader: 's1', currentEpoch, zxid }) as const),
  );
  for (const [i, one] of votes.entries())
    for (const [j, other] of votes.entries())
      expect([isBetter(server, one, other), isNewer(one, other)]).toEqual([i > j, i > j]);
});
