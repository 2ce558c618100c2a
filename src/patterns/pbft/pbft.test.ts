// @quick
import { describe, expect, it } from 'vitest';
import { differences } from '../machine/testing/same-steps';
import { countReply, createReplica, emptyDisk, handle, repliesNeeded } from './index';
import type {
  Effect,
  PbftEvent,
  PbftMessage,
  PbftSettings,
  Proposal,
  Replica,
  Replies,
  Request,
} from './index';
import { phaseMachine, phases, roleMachine, roles, type PhaseEvent, type RoleEvent } from './machine';
import type { ViewChange } from './messages';

const IDS = ['r1', 'r2', 'r3', 'r4'];
const SETTINGS: PbftSettings = {
  $shared: true,
  behaviour: 'honest',
  viewTimeoutUs: 600,
  statusUs: 200,
  checkpointEvery: 3,
  threeFAreEnough: false,
  forgetsPrepared: false,
  executesPrepared: false,
};

const request = (id: number): Request => ({
  $shared: true,
  id,
  client: 'c',
  session: `c/${id}`,
  amount: id,
});
const proposal = (id: number, seq = 1, view = 0): Proposal => ({
  $shared: true,
  view,
  seq,
  request: request(id),
});

function change(by: string, view: number, ...prepared: Proposal[]): ViewChange {
  return { $shared: true, view, by, stable: emptyDisk(IDS).stable, prepared };
}

const sentIn = (effects: readonly Effect[]) => [
  ...new Set(effects.flatMap((one) => (one.type === 'send' ? one.message.type : []))),
];
const timeoutsIn = (effects: readonly Effect[]) =>
  effects.flatMap((one) => (one.type === 'setTimer' && one.timer === 'view' ? one.afterUs : []));

/** Replicas whose messages a test delivers or drops by hand. */
class Cluster {
  readonly replicas: Record<string, Replica> = {};
  flying: { from: string; to: string; message: PbftMessage }[] = [];

  constructor() {
    for (const id of IDS) {
      this.replicas[id] = createReplica(id, SETTINGS, emptyDisk(IDS));
      this.tell(id, { type: 'start' });
    }
  }

  tell(id: string, event: PbftEvent): Effect[] {
    const effects = handle(this.replicas[id], event);
    for (const one of effects)
      if (one.type === 'send' && one.message.type !== 'reply')
        this.flying.push({ from: id, to: one.to, message: one.message });
    return effects;
  }

  hear(id: string, from: string, message: PbftMessage): Effect[] {
    return this.tell(id, { type: 'message', from, message });
  }

  ask(id: string, requestId: number): Effect[] {
    return this.hear(id, 'c', { type: 'request', signed: request(requestId) });
  }

  /** Delivers messages among some replicas until none is left. All others are lost. */
  settle(ids = IDS): void {
    for (let next; (next = this.flying.shift());)
      if (ids.includes(next.from) && ids.includes(next.to)) this.hear(next.to, next.from, next.message);
  }

  sums(): number[] {
    return IDS.map((id) => this.replicas[id].durable.store.sum);
  }
}

describe('agreement', () => {
  it('[PBFT1] [MA1] the tables of phases and roles are those of XState', () => {
    const steps = [true, false].flatMap((hasQuorum): PhaseEvent[] => [
      { type: 'prePrepare' },
      { type: 'prepares', hasQuorum },
      { type: 'commits', hasQuorum },
    ]);
    const turns = [true, false].flatMap((isPrimary): RoleEvent[] => [
      { type: 'starts', isPrimary },
      { type: 'newView', isPrimary },
      { type: isPrimary ? 'timeout' : 'othersLeft' },
      { type: 'startsInChange' },
    ]);
    expect([...differences(phases, phaseMachine, steps), ...differences(roles, roleMachine, turns)]).toEqual(
      [],
    );
  });

  it('[PBFT1] the primary stops at the high water mark, and goes on after a checkpoint', () => {
    const cluster = new Cluster();
    for (let id = 1; id <= 8; id++) cluster.ask('r1', id);
    expect(cluster.replicas.r1.durable.lastSeq).toBe(6);
    cluster.settle();
    expect(cluster.sums()).toEqual([36, 36, 36, 36]);
  });

  it('[PBFT1] a lie about the last free number does not lead past the high water mark', () => {
    const cluster = new Cluster();
    for (let id = 1; id <= 5; id++) cluster.ask('r1', id);
    cluster.tell('r1', { type: 'lie' });
    for (const id of [6, 7]) cluster.ask('r1', id);
    expect(cluster.replicas.r1.durable.lastSeq).toBe(6);
  });

  it('[PBFT2] a backup signs one request for a number, from the primary of its view, also after a restart', () => {
    const cluster = new Cluster();
    const signs = (from: string, one: Proposal) =>
      sentIn(cluster.hear('r2', from, { type: 'pre-prepare', proposal: one }));
    expect([signs('r3', proposal(1)), signs('r1', proposal(1, 1, 4)), signs('r1', proposal(1, 7))]).toEqual([
      [],
      [],
      [],
    ]);
    expect(signs('r1', proposal(1))).toEqual(['prepare']);
    cluster.replicas.r2 = createReplica('r2', SETTINGS, cluster.replicas.r2.durable);
    cluster.tell('r2', { type: 'restart' });
    expect(signs('r1', proposal(2))).toEqual([]);
  });

  it('[PBFT3] only matching signatures of different replicas count', () => {
    const cluster = new Cluster();
    const hears = (from: string, type: 'pre-prepare' | 'prepare' | 'commit', id = 1) =>
      sentIn(cluster.hear('r2', from, { type, proposal: proposal(id) }));
    hears('r1', 'pre-prepare');
    expect([hears('r1', 'prepare'), hears('r4', 'prepare', 2), hears('c', 'prepare')]).toEqual([[], [], []]);
    expect(hears('r3', 'prepare')).toEqual(['commit']);
    expect([hears('r3', 'commit'), hears('r3', 'commit'), hears('r4', 'commit', 2)]).toEqual([[], [], []]);
    expect(hears('r1', 'commit')).toEqual(['reply']);
  });

  it('[PBFT3] GT P-2: however a primary divides two requests among three backups, they never differ', () => {
    let executions = 0;
    for (let split = 0; split < 27; split++) {
      const cluster = new Cluster();
      const backups = IDS.slice(1);
      backups.forEach((to, place) => {
        const first = Math.floor(split / 3 ** place) % 3;
        // A backup gets nothing, or everything for both requests in one of two orders.
        for (const id of first === 0 ? [] : [first, 3 - first])
          for (const type of ['pre-prepare', 'prepare', 'commit'] as const)
            cluster.hear(to, 'r1', { type, proposal: proposal(id) });
      });
      cluster.settle(backups);
      const executed = new Set(cluster.sums().filter((sum) => sum > 0));
      expect(executed.size).toBeLessThanOrEqual(1);
      executions += executed.size;
    }
    // For each request: all three backups get it first, or two of them do and the third gets the other or nothing.
    expect(executions).toBe(2 * (1 + 3 * 2));
  });

  it('[PBFT4] a number waits for those before it, and a request counts once', () => {
    const cluster = new Cluster();
    const propose = (one: Proposal) => {
      for (const to of IDS) cluster.hear(to, 'r1', { type: 'pre-prepare', proposal: one });
      cluster.settle();
    };
    propose(proposal(5, 2));
    expect(cluster.sums()).toEqual([0, 0, 0, 0]);
    propose(proposal(5, 1));
    expect(cluster.sums()).toEqual([5, 5, 5, 5]);
    expect(cluster.ask('r3', 5)).toMatchObject([{ to: 'c', message: { result: { id: 5, sum: 5 } } }]);
  });

  it('[PBFT5] a liar that repeats itself counts once, and cannot name the view', () => {
    const replies: Replies = new Map();
    const hears = (from: string, sum: number, view = 0) =>
      countReply(
        replies,
        from,
        { type: 'reply', view, session: 'c/1', result: { $shared: true, id: 1, sum } },
        repliesNeeded(4),
      );
    expect([hears('r4', 0), hears('r4', 0), hears('r1', 7)]).toEqual([null, null, null]);
    expect(hears('r4', 7, 99)).toEqual({ sum: 7, view: 0, from: ['r4', 'r1'] });
  });

  it('[PBFT6] [PBFT10] a straggler gets the stable checkpoint, and the messages after it', () => {
    const cluster = new Cluster();
    for (let id = 1; id <= 4; id++) cluster.ask('r1', id);
    cluster.settle(['r1', 'r2', 'r3']);
    expect([...cluster.replicas.r2.durable.slots.keys()]).toEqual([4]);
    cluster.ask('r4', 4);
    cluster.flying = [];
    expect(sentIn(cluster.tell('r4', { type: 'timer', timer: 'status' }))).toEqual([]);
    expect(sentIn(cluster.tell('r4', { type: 'timer', timer: 'status' }))).toEqual(['status']);
    cluster.settle();
    expect(cluster.sums()).toEqual([10, 10, 10, 10]);
  });
});

describe('view change', () => {
  it('[PBFT7] a backup passes a request on and starts its timer, the primary when it is asked again', () => {
    const cluster = new Cluster();
    const atBackup = cluster.ask('r2', 1);
    expect([sentIn(atBackup), timeoutsIn(atBackup)]).toEqual([['request'], [600]]);
    expect([timeoutsIn(cluster.ask('r1', 1)), timeoutsIn(cluster.ask('r1', 1))]).toEqual([[], [600]]);
    cluster.settle();
    expect(IDS.filter((id) => cluster.replicas[id].running.view)).toEqual([]);
  });

  it('[PBFT8] one replica cannot start a view change, two can, and then the timeout doubles', () => {
    const cluster = new Cluster();
    expect(cluster.hear('r3', 'r4', { type: 'view-change', change: change('r4', 9) })).toEqual([]);
    expect(cluster.hear('r3', 'r4', { type: 'view-change', change: change('r2', 9) })).toEqual([]);
    const effects = cluster.hear('r3', 'r2', { type: 'view-change', change: change('r2', 1) });
    expect([sentIn(effects), timeoutsIn(effects)]).toEqual([['view-change'], [1200]]);
    expect(cluster.replicas.r3).toMatchObject({ role: 'changing', durable: { view: 1 } });
  });

  it('[PBFT9] a new view needs a quorum, takes the highest certificate, and fills a gap', () => {
    const cluster = new Cluster();
    const changes = [
      change('r1', 2, proposal(7, 2, 0)),
      change('r2', 2, proposal(8, 2, 1)),
      change('r3', 2, proposal(7, 2, 0)),
    ];
    const begins = (...some: ViewChange[]) =>
      cluster.hear('r4', 'r3', { type: 'new-view', newView: { $shared: true, view: 2, changes: some } });
    expect(begins(changes[0], changes[1], changes[1])).toEqual([]);
    begins(...changes);
    const slots = [...cluster.replicas.r4.durable.slots.values()];
    expect(slots.map((slot) => slot.proposal?.request.id)).toEqual([0, 8]);
  });
});
