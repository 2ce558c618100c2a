// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { transition, type AnyStateMachine } from 'xstate';
import { nextState, type CompiledMachine } from '../machine/index';
import {
  applyNext,
  choosePrimary,
  confirm,
  acknowledgeUpTo,
  createProgress,
  createReplicaStore,
  failovers,
  lastIndex,
  lookAt,
  meetingPoint,
  positionOf,
  receive,
  roles,
  shipTo,
  termAt,
  write,
  type FailoverEvent,
  type FailoverStateName,
  type ReplicaStore,
  type Role,
  type RoleEvent,
  type Shipment,
} from './index';
import { failover, role } from './machines';

/** A log with these numbers of entries per term: `[2, 0, 1]` has two of term 1 and one of term 3. */
function storeOf(...counts: number[]): ReplicaStore {
  const store = createReplicaStore();
  for (const [i, count] of counts.entries())
    for (let k = 0; k < count; k++) write(store, i + 1, k, 100 * i + k, 0);
  return store;
}

function termsOf(store: ReplicaStore): number[] {
  return Array.from({ length: lastIndex(store) }, (_, i) => termAt(store, i + 1));
}

describe('the log', () => {
  it('[RP1] gives versions that grow, also within one microsecond', () => {
    const store = createReplicaStore();
    expect([5, 5, 3, 9].map((nowUs) => write(store, 1, 0, 0, nowUs).version)).toEqual([5, 6, 7, 9]);
  });

  it('[RP2] takes nothing without what comes before', () => {
    const primary = storeOf(5);
    const store = storeOf(2);
    const progress = { ...createProgress(primary), next: 5 };
    expect(receive(store, shipTo(primary, 1, 0, progress)).missing).toBe(true);
    expect(lastIndex(store)).toBe(2);
    progress.next = 3;
    expect(receive(store, shipTo(primary, 1, 0, progress))).toEqual({
      missing: false,
      upTo: 5,
      discarded: 0,
      kept: 2,
    });
    expect(progress.next).toBe(6);
  });

  it.each([
    [[3], [5], 3],
    [[5], [3, 4], 3],
    [[5, 0, 2], [5, 3], 5],
    [[2, 0, 3], [4, 2], 2],
    [[4], [0, 0, 2], 0],
    [[2, 2, 2], [2, 2, 5], 6],
  ])('[RP3] %j and %j agree up to %i', (a, b, point) => {
    const [one, other] = [storeOf(...a), storeOf(...b)];
    const history = (store: ReplicaStore) => ({ last: lastIndex(store), terms: store.terms });
    expect(meetingPoint(one, history(other))).toBe(point);
    expect(meetingPoint(other, history(one))).toBe(point);
  });

  it('[RP4, RP6] throws away what the new primary never had, and makes rows anew', () => {
    const old = storeOf(6);
    while (applyNext(old));
    const signOfLife: Shipment = { term: 2, begins: 4, after: { term: 1, index: 4 }, entries: [] };
    expect(receive(old, signOfLife)).toEqual({ missing: false, upTo: 4, discarded: 2, kept: 4 });
    expect([...old.rows.keys()]).toEqual([0, 1, 2, 3]);
    expect(old.applied).toBe(4);
    expect(receive(old, signOfLife).discarded).toBe(0);
  });

  it('[RP5] is the same in whatever order shipments come, and however often', async () => {
    const some = fc.integer({ min: 0, max: 5 });
    const arrivals = fc.array(fc.nat(1_000), { maxLength: 30 });
    await fc.assert(
      fc.property(some, some, some, some, arrivals, (first, third, common, own, order) => {
        const primary = storeOf(first, 0, third);
        // The replica has a part of the first term, and then other entries of a second term.
        const replica = storeOf(Math.min(first, common));
        for (let i = 0; i < own; i++) write(replica, 2, 50 + i, 0, 0);
        const begins = lastIndex(primary);
        for (let i = 0; i < 4; i++) write(primary, 4, i, i, 0);
        const shipments = Array.from({ length: begins + 4 }, (_, i) =>
          shipTo(primary, 4, begins, { next: i + 1, match: 0, silentSinceUs: -1 }),
        );
        const shuffled = order.map((place) => shipments[place % shipments.length]);
        for (const one of [...shuffled, shipments[0], ...shuffled]) {
          const { missing, upTo } = receive(replica, one);
          if (!missing) expect(termsOf(replica).slice(0, upTo)).toEqual(termsOf(primary).slice(0, upTo));
          applyNext(replica);
        }
        while (applyNext(replica));
        while (applyNext(primary));
        expect(termsOf(replica)).toEqual(termsOf(primary));
        expect([...replica.rows.keys()].sort()).toEqual([...primary.rows.keys()].sort());
      }),
    );
  });

  it('[RP7] is sent again from where it was confirmed, when nothing is heard for long', () => {
    const progress = { next: 9, match: 4, silentSinceUs: -1 };
    for (const clockUs of [0, 50, 100]) lookAt(progress, clockUs, 100);
    expect(progress.next).toBe(9);
    lookAt(progress, 101, 100);
    expect(progress.next).toBe(5);
    confirm(progress, 8);
    confirm(progress, 6);
    expect(progress).toEqual({ next: 9, match: 8, silentSinceUs: -1 });
  });
});

describe('acknowledging', () => {
  it.each([
    ['none', 1, 9],
    ['some', 1, 8],
    ['some', 2, 7],
    ['all', 1, 3],
    ['some', 4, 0],
  ] as const)(
    '[RP8] a write that waits for %s (%i) of three is acknowledged up to %i',
    (waitsFor, k, upTo) => {
      expect(acknowledgeUpTo(waitsFor, k, [7, 3, 8], 9)).toBe(upTo);
    },
  );
});

describe('taking over', () => {
  const candidate = (id: string, ...counts: number[]) => ({ id, position: positionOf(storeOf(...counts)) });

  it('[RP11] the newer term comes before the longer log, and of equals the first', () => {
    const all = [candidate('a', 9), candidate('b', 3, 1), candidate('c', 3, 2), candidate('d', 3, 2)];
    expect(choosePrimary(all, { picksAnyone: false }).id).toBe('c');
    expect(choosePrimary(all, { picksAnyone: true }).id).toBe('a');
  });
});

describe('machines', () => {
  const roleEvents: RoleEvent[] = [
    { type: 'promoted' },
    { type: 'caughtUp' },
    { type: 'leaseOver', obeys: true },
    { type: 'leaseOver', obeys: false },
    { type: 'renewed' },
    { type: 'handingOver' },
    { type: 'deposed' },
  ];
  const failoverEvents: FailoverEvent[] = [
    { type: 'leaseOver', automatic: true },
    { type: 'leaseOver', automatic: false },
    { type: 'asked', primaryLeads: true },
    { type: 'asked', primaryLeads: false },
    { type: 'askedAtOnce', primaryLeads: true },
    { type: 'askedAtOnce', primaryLeads: false },
    { type: 'released' },
    { type: 'answered', enough: true },
    { type: 'answered', enough: false },
    { type: 'accepted' },
    { type: 'unanswered' },
  ];

  /** Every event in every state. */
  function compare<Mode extends string, Event extends { type: string }>(
    machine: AnyStateMachine,
    compiled: CompiledMachine<Mode, Event>,
    events: readonly Event[],
  ): void {
    for (const { id } of compiled.chart.modes) {
      for (const event of events) {
        const [after] = transition(machine, machine.resolveState({ value: id, context: {} }), event);
        expect(nextState(compiled, id as Mode, event).to).toBe(after.value);
      }
    }
  }

  it("[MA1] the tables follow XState's transition in every mode", () => {
    compare<Role, RoleEvent>(role, roles, roleEvents);
    compare<FailoverStateName, FailoverEvent>(failover, failovers, failoverEvents);
  });
});
