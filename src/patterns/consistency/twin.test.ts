// @quick
/** Compares the checkers with simple reference checkers that try all orders and all chains, on small histories. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { judge, type Entry, type Finding, type Operation } from '.';
import { brokenBy, entriesOf, hasOrder, operationOf } from './testing/histories';

const OF_SESSIONS = ['readYourWrites', 'monotonicReads', 'monotonicWrites', 'writesFollowReads'];

/**
 * Random histories of a few sessions: at each step one of them asks for something or gets an answer. Reads get any
 * value that was asked to be written by then. The places of writes and the writes that replicas have are random.
 */
const histories = fc
  .array(
    fc.record({ who: fc.nat(2), write: fc.boolean(), key: fc.nat(1), pick: fc.nat(99), had: fc.nat(63) }),
    {
      minLength: 6,
      maxLength: 12,
    },
  )
  .map((steps): Entry[] => {
    const open = new Map<number, { askedUs: number; key: string; value: number | null }>();
    const written: { key: string; value: number }[] = [];
    const told: Operation[] = [];
    for (const [nowUs, { who, write, key: place, pick, had }] of steps.entries()) {
      const session = 'abc'[who];
      const asked = open.get(who);
      if (asked === undefined) {
        const key = 'xy'[place];
        // Unique stamps in random order.
        const value = write ? 1 + (pick % 7) * 100 + nowUs : null;
        if (value !== null) written.push({ key, value });
        open.set(who, { askedUs: nowUs, key, value });
        continue;
      }
      open.delete(who);
      const { askedUs, key, value } = asked;
      const there = [null, ...written.filter((one) => one.key === key).map((one) => one.value)];
      const replicaHad = written
        .filter((_, index) => Math.floor(had / 2 ** index) % 2 === 1)
        .map((one) => one.value);
      const got = value ?? there[pick % there.length];
      told.push(operationOf([session, value === null ? 'r' : 'w', key, got, replicaHad], askedUs, nowUs));
    }
    // Without an acknowledgement, a write would be known only by its readers. So all writes are acknowledged in the
    // end.
    for (const [who, { askedUs, key, value }] of open)
      if (value !== null) told.push(operationOf(['abc'[who], 'w', key, value], askedUs, steps.length));
    return entriesOf(told);
  });

function findingsIn(history: readonly Entry[]): Finding[] {
  return history.flatMap((_, index) => judge(history, index, 0));
}

/**
 * Compares a checker with its reference on many histories. Some of them must break the guarantee, and some must not.
 */
async function agree(
  check: (history: readonly Entry[], found: readonly Finding[]) => boolean,
): Promise<void> {
  const seen = new Set<boolean>();
  await fc.assert(
    fc.property(histories, (history) => {
      seen.add(check(history, findingsIn(history)));
    }),
    { numRuns: 400 },
  );
  expect(seen.size).toBe(2);
}

describe('checkers and twins agree', () => {
  it('[CM10] one order for all: there is one that keeps that of each session', async () => {
    await agree((history, found) => {
      const inSession = (a: number, b: number): boolean => a < b && history[a].session === history[b].session;
      const isBroken = found.some(({ guarantee }) => guarantee === 'oneOrder');
      expect(isBroken).toBe(!hasOrder(history, inSession));
      return isBroken;
    });
  });

  it('[CM11] always the newest: there is an order that keeps that of time', async () => {
    await agree((history, found) => {
      const inTime = (a: number, b: number): boolean => history[a].toldUs < history[b].askedUs;
      const isBroken = found.some(({ guarantee }) => guarantee === 'newest');
      expect(isBroken).toBe(!hasOrder(history, inTime));
      return isBroken;
    });
  });

  it('[CM5] [CM6] [CM7] [CM8] [CM9] guarantees of sessions: each that a chain of cause and effect shows to be broken', async () => {
    await agree((history, found) => {
      for (const index of history.keys()) {
        const mine = found.filter(
          ({ guarantee, shownBy }) => shownBy === index && OF_SESSIONS.includes(guarantee),
        );
        const names = mine.map(({ guarantee }) => guarantee);
        expect(names.toSorted()).toEqual([...brokenBy(history, index)].sort());
      }
      return found.some(({ guarantee }) => OF_SESSIONS.includes(guarantee));
    });
  });

  it('[CM2] what breaks a weaker model breaks every stronger one', async () => {
    await agree((_history, found) => {
      const names = new Set<string>(found.map(({ guarantee }) => guarantee));
      const isBroken = OF_SESSIONS.some((one) => names.has(one));
      if (isBroken) expect(names).toContain('oneOrder');
      if (names.has('oneOrder')) expect(names).toContain('newest');
      return isBroken;
    });
  });
});
