// @quick
/** Copies and tokens in small worlds without a network, with random orders of events. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findNonPlainData } from '../../kernel/plain';
import {
  accept,
  beyond,
  hasApplied,
  createCopy,
  createToken,
  forgetOthers,
  heardOf,
  judge,
  requiredWrites,
  promises,
  receive,
  updateToken,
  type Copy,
  type Guarantee,
  type Held,
  type Mistakes,
  type Model,
  type Operation,
} from '.';
import { entriesOf } from './testing/histories';

const SITES = ['s1', 's2', 's3'];
const RIGHT: Mistakes = { appliesAtOnce: false, lastComerWins: false };

type Replica = {
  copy: Copy;
  held: Held;
};

/** One replica asks another one for its writes. */
function pull(replicas: readonly Replica[], to: number, from: number, mistakes = RIGHT): void {
  const { copy, held } = replicas[to];
  const writes = beyond(replicas[from].copy, SITES[from], heardOf(copy, held));
  receive(copy, held, writes, SITES, mistakes);
}

function createReplicas(): Replica[] {
  return SITES.map(() => ({ copy: createCopy(), held: new Map() }));
}

const steps = fc.array(
  fc.record({
    does: fc.constantFrom('read', 'write', 'pull', 'pull'),
    session: fc.nat(2),
    at: fc.nat(2),
    from: fc.nat(2),
    key: fc.nat(1),
    skewUs: fc.nat(60),
  }),
  { minLength: 20, maxLength: 60 },
);

type Steps = typeof steps extends fc.Arbitrary<infer S> ? S : never;

/**
 * The answers to sessions with tokens that switch replicas at random. A replica that lacks the required writes does not
 * answer.
 */
function historyOf(model: Model, taken: Steps, mistakes = RIGHT, forgets = false): Operation[] {
  const replicas = createReplicas();
  const tokens = SITES.map(createToken);
  const told: Operation[] = [];
  for (const [step, { does, session, at, from, key, skewUs }] of taken.entries()) {
    const nowUs = step * 10;
    if (does === 'pull') {
      if (at !== from) pull(replicas, at, from, mistakes);
      continue;
    }
    const { copy } = replicas[at];
    const token = tokens[session];
    if (forgets) forgetOthers(token, key);
    const needs = requiredWrites(model, token, does === 'read' ? 'read' : 'write');
    if (!hasApplied(copy.reach, needs, SITES)) continue;
    const write =
      does === 'read'
        ? (copy.latest.get(key) ?? null)
        : accept(copy, SITES[at], nowUs + skewUs, { key, value: step + 1, after: needs });
    if (write) updateToken(token, does === 'read' ? 'read' : 'write', write.site, write.stamp);
    const times = { askedUs: nowUs, toldUs: nowUs + 1 };
    const place = write && { stamp: write.stamp, site: write.site };
    const kind = does === 'read' ? 'read' : 'write';
    told.push({
      session: String(session),
      kind,
      key,
      value: write?.value ?? null,
      place,
      had: copy.reach,
      ...times,
    });
  }
  return told;
}

function brokenIn(operations: readonly Operation[]): Guarantee[] {
  const history = entriesOf(operations);
  return history.flatMap((_, index) => judge(history, index, Infinity)).map(({ guarantee }) => guarantee);
}

const OF_SESSIONS = ['readYourWrites', 'monotonicReads', 'monotonicWrites', 'writesFollowReads'] as const;

describe('tokens', () => {
  it.each(['eventual', ...OF_SESSIONS, 'causal'] as const)(
    '[CM3] [CM4] %s: its token sees to what it promises, and to nothing else',
    async (model) => {
      const seen = new Set<Guarantee>();
      await fc.assert(
        fc.property(steps, (taken) => {
          for (const guarantee of brokenIn(historyOf(model, taken))) {
            expect(promises(model, guarantee)).toBe(false);
            seen.add(guarantee);
          }
        }),
        { numRuns: 250, seed: 7 },
      );
      for (const one of OF_SESSIONS) expect(seen.has(one)).toBe(!promises(model, one));
      expect(seen).toContain('oneOrder');
    },
  );

  it.each([
    ['a token for one key', RIGHT, true],
    ['writes taken as they come', { ...RIGHT, appliesAtOnce: true }, false],
    ['what comes last counts', { ...RIGHT, lastComerWins: true }, false],
  ] as const)('[CM14] %s: causal is promised and not kept', async (_title, mistakes, forgets) => {
    const broken = (await fc.sample(steps, { numRuns: 400, seed: 7 })).flatMap((taken) =>
      brokenIn(historyOf('causal', taken, mistakes, forgets)),
    );
    expect(broken.some((guarantee) => promises('causal', guarantee))).toBe(true);
  });
});

describe('copies', () => {
  it('[CM15] become equal once writes stop and all have heard of all, in whatever order', async () => {
    await fc.assert(
      fc.property(steps, fc.shuffledSubarray([0, 1, 2, 3, 4, 5], { minLength: 6 }), (taken, order) => {
        const replicas = createReplicas();
        for (const [step, { does, at, from, key, skewUs }] of taken.entries()) {
          if (does === 'write')
            accept(replicas[at].copy, SITES[at], step + skewUs, {
              key,
              value: step,
              after: replicas[at].copy.reach,
            });
          else if (at !== from) pull(replicas, at, from);
        }
        const pairs = [
          [0, 1],
          [1, 0],
          [0, 2],
          [2, 0],
          [1, 2],
          [2, 1],
        ];
        for (const index of order) pull(replicas, pairs[index][0], pairs[index][1]);
        const [first, ...others] = replicas.map(({ copy }) => [...copy.latest].sort(([a], [b]) => a - b));
        for (const other of others) expect(other).toEqual(first);
        for (const { held } of replicas) expect(held.size).toBe(0);
      }),
      { numRuns: 200 },
    );
  });

  it('[CM16] a write is held until all that it comes after is there', () => {
    const [one, other, third] = createReplicas();
    const question = accept(one.copy, 's1', 10, { key: 0, value: 1, after: {} });
    receive(other.copy, other.held, [question], SITES, RIGHT);
    const answer = accept(other.copy, 's2', 5, { key: 1, value: 2, after: { s1: question.stamp } });
    expect(answer.stamp).toBeGreaterThan(question.stamp);
    expect(receive(third.copy, third.held, [answer], SITES, RIGHT)).toEqual([]);
    expect(heardOf(third.copy, third.held)).toEqual({ s2: answer.stamp });
    expect(receive(third.copy, third.held, [answer, question], SITES, RIGHT)).toEqual([question, answer]);
    expect(findNonPlainData(third)).toEqual([]);
  });

  it('[CM16] nobody waits for the writes of a site that is gone', () => {
    const { copy, held } = createReplicas()[0];
    const answer = { $shared: true, key: 1, value: 2, stamp: 9, site: 's2', after: { s3: 4 } } as const;
    expect(receive(copy, held, [answer], SITES, RIGHT)).toEqual([]);
    expect(receive(copy, held, [], ['s1', 's2'], RIGHT)).toEqual([answer]);
  });
});
