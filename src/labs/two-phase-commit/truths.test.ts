/**
 * Known facts about two-phase commit, with exact numbers: one transaction, constant delays, and disks without delay.
 * Source of P-8, P-9: computed from the protocol of J. Gray, *Notes on Data Base Operating Systems*, 1978; the form in
 * which a participant begins is by J. Gray and L. Lamport, *Consensus on Transaction Commit*, 2006.
 */
import { describe, expect, it } from 'vitest';
import { US_PER_MS } from '../../kernel/shared/time';
import { nodeOf } from '../../kernel/world';
import type { CoordinatorState } from '../../nodes/commit/commit-coordinator/state';
import type { ParticipantState } from '../../nodes/commit/commit-participant/state';
import { runViewOf } from '../../run/metrics/view';
import type { KnobValues } from '../../scenario/model/build';
import type { Scenario } from '../../scenario/system/types';
import { problemsOf, runFor } from '../testing/runs';
import { lab } from './lab';

const DELAY_MS = 100;

const names = (participants: number): string[] => Array.from({ length: participants }, (_, i) => `p${i + 1}`);

/** A coordinator and participants, and a client that sends one request per second from the first second on. */
function scenarioOf(participants: number, asked: string): Scenario {
  const ids = names(participants);
  const pairs = ids.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b] as const));
  const instant = { logTimeMs: 0, backAfterSec: 3600 };
  return {
    version: 2,
    title: 'One transaction',
    seed: 1,
    pace: 1,
    nodes: [
      {
        id: 'client',
        kind: 'traffic-source',
        at: [0, 0],
        params: { to: asked, ratePerSec: 1, arrivals: 'even', writeRatio: 1, timeoutMs: 60_000 },
      },
      {
        id: 'coordinator',
        kind: 'commit-coordinator',
        at: [300, 0],
        params: { participants: 'all', presumesAbort: false, ...instant },
      },
      ...ids.map((id, i) => ({
        id,
        kind: 'commit-participant',
        group: 'all',
        at: [600, i * 200] as const,
        params: { coordinator: 'coordinator', group: 'all', workTimeMs: 0, ...instant },
      })),
    ],
    links: [
      { between: ['client', asked], latencyMs: 1 },
      ...ids.map((id) => ({ between: ['coordinator', id] as const, latencyMs: DELAY_MS })),
      ...pairs.map((between) => ({ between, latencyMs: DELAY_MS })),
    ],
  };
}

interface Run {
  /** Sum of a counter over the coordinator and all participants. */
  total: (metric: string) => number;
  /** The end of the transaction at a node: its time since the beginning, and its result. Null before the end. */
  endAt: (id: string) => { afterMs: number; committed: boolean } | null;
}

/** Runs a single transaction. */
function runOne(
  participants: number,
  sec: number,
  knobs: KnobValues = {},
  asked = 'coordinator',
  { inputs = [], begun = 1 }: { inputs?: readonly string[]; begun?: number } = {},
): Run {
  const one = { ...lab, scenario: scenarioOf(participants, asked) };
  const session = runFor(one, sec, { knobs, inputs: ['1.5s spike client 0x 100000s', ...inputs] });
  const view = runViewOf(session);
  expect(view.count('coordinator.begun')).toBe(begun);
  expect(problemsOf(session)).toEqual([]);
  for (const invariantId of lab.invariants) expect(view.held(invariantId)).toBe(true);
  const ids = ['coordinator', ...names(participants)];
  // The client sends its request at 1 s, and its link takes a millisecond.
  const beganMs = 1001;
  return {
    total: (metric) => ids.reduce((sum, id) => sum + view.count(`${id}.${metric}`), 0),
    endAt: (id) => {
      const { durable } = nodeOf(session.sim.world, id)?.state as CoordinatorState | ParticipantState;
      const found = durable.ended.items.at(0);
      return found ? { afterMs: found.atUs / US_PER_MS - beganMs, committed: found.committed } : null;
    },
  };
}

const committed = (afterMs: number) => ({ afterMs, committed: true });
const aborted = (afterMs: number) => ({ afterMs, committed: false });

describe('GT P-8: what a transaction costs', () => {
  it.each([1, 2, 3, 5])('%i participants: 4N messages, 2N + 1 forced writes, 2 and 3 delays', (n) => {
    const run = runOne(n, 5);
    expect(run.total('messages')).toBe(4 * n);
    expect(run.total('forcedWrites')).toBe(2 * n + 1);
    expect(run.endAt('coordinator')).toEqual(committed(2 * DELAY_MS));
    for (const id of names(n)) expect(run.endAt(id)).toEqual(committed(3 * DELAY_MS));
  });

  it.each([1, 2, 3, 5])('%i participants, one of which begins: 3N − 1 messages, N + 1 writes first', (n) => {
    const knobs = { 'p1.begins': true };
    const run = runOne(n, 5, knobs, 'p1');
    // Gray and Lamport do not count the acknowledgements, one per participant.
    expect(run.total('messages') - n).toBe(3 * n - 1);
    const decidedMs = (n === 1 ? 1 : 3) * DELAY_MS;
    expect(run.endAt('coordinator')).toEqual(committed(decidedMs));
    for (const id of names(n)) expect(run.endAt(id)).toEqual(committed(decidedMs + DELAY_MS));
    // The number of forced writes at the moment of the decision, before any participant learns it.
    expect(runOne(n, 1.05 + decidedMs / 1000, knobs, 'p1').total('forcedWrites')).toBe(n + 1);
  });

  it('[TC14] a question that overtakes the beginning: presumed aborted, and nobody begins it later', () => {
    const inputs = ['1.05s delay p1->coordinator#1 3s'];
    const knobs = { 'p1.begins': true, 'all.patienceMs': 1000, 'all.cooperative': false };
    const run = runOne(3, 10, knobs, 'p1', { inputs, begun: 0 });
    expect(run.endAt('p1')).toEqual(aborted(1000 + 2 * DELAY_MS));
    for (const id of ['coordinator', 'p2', 'p3']) expect(run.endAt(id)).toBeNull();
  });

  it('one no: all abort', () => {
    const run = runOne(3, 5, { 'p2.refusalRatio': 1 });
    expect(run.endAt('p2')).toEqual(aborted(DELAY_MS));
    expect(run.endAt('coordinator')).toEqual(aborted(2 * DELAY_MS));
    for (const id of ['p1', 'p3']) expect(run.endAt(id)).toEqual(aborted(3 * DELAY_MS));
  });

  it('presumed abort: no commit is cheaper, and an abort needs one forced write a vote', () => {
    const presumed = { 'coordinator.presumesAbort': true };
    const commits = runOne(3, 5, presumed);
    expect([commits.total('messages'), commits.total('forcedWrites')]).toEqual([12, 7]);
    const refused = { 'p2.refusalRatio': 1 };
    const [plain, cheap] = [runOne(3, 5, refused), runOne(3, 5, { ...refused, ...presumed })];
    // The terms are: questions, votes, decisions, acknowledgements. With presumed abort, the coordinator forgets the
    // transaction before the last vote arrives. It answers this vote as one for an unknown transaction.
    expect([plain.total('messages'), cheap.total('messages')]).toEqual([3 + 3 + 2 + 2, 3 + 3 + 2 + 1]);
    expect([plain.total('forcedWrites'), cheap.total('forcedWrites')]).toEqual([6, 3]);
  });

  it('three phases: 6N messages, and the decision after 4 delays', () => {
    const run = runOne(3, 5, { 'coordinator.protocol': 'threePhase' });
    expect(run.total('messages')).toBe(6 * 3);
    expect(run.endAt('coordinator')).toEqual(committed(4 * DELAY_MS));
  });
});

describe('GT P-9: when the coordinator dies', () => {
  it.each([2, 5, 30])(
    'decided and told nobody, for %i s: all hold their locks for that and a delay',
    (sec) => {
      const knobs = { 'coordinator.crashAt': 'afterRecord', 'coordinator.backAfterSec': sec };
      const early = runOne(3, 1.2 + sec, knobs);
      for (const id of names(3)) expect(early.endAt(id)).toBeNull();
      const run = runOne(3, 5 + sec, knobs);
      for (const id of names(3))
        expect(run.endAt(id)).toEqual(committed(2 * DELAY_MS + sec * 1000 + DELAY_MS));
    },
  );

  it('told one: the others ask it, and nobody waits for the coordinator', () => {
    const run = runOne(3, 10, { 'coordinator.crashAt': 'amidCommit', 'all.patienceMs': 1000 });
    expect(run.endAt('p1')).toEqual(committed(3 * DELAY_MS));
    // The participants are in doubt after the first delay. Then they need a question and an answer.
    for (const id of ['p2', 'p3']) expect(run.endAt(id)).toEqual(committed(DELAY_MS + 1000 + 2 * DELAY_MS));
    const alone = runOne(3, 10, { 'coordinator.crashAt': 'amidCommit', 'all.cooperative': false });
    for (const id of ['p2', 'p3']) expect(alone.endAt(id)).toBeNull();
  });

  it('asked one: those who have not voted abort alone, and free the one that has', () => {
    const run = runOne(3, 10, { 'coordinator.crashAt': 'amidPrepare' });
    for (const id of names(3)) expect(run.endAt(id)?.committed).toBe(false);
  });

  it('asked nobody: nobody holds anything', () => {
    const run = runOne(3, 10, { 'coordinator.crashAt': 'beforePrepare' });
    for (const id of names(3)) expect(run.endAt(id)).toBeNull();
    expect(run.total('messages')).toBe(0);
  });
});
