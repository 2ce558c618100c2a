// @quick
/**
 * Histories from textbooks and papers, with the guarantees that they are known to break.
 * Source of the histories: scenarios published in Terry et al., *Session Guarantees for Weakly Consistent Replicated
 * Data*, PDIS 1994; Lamport, *How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs*,
 * 1979.
 */
import { describe, expect, it } from 'vitest';
import { judge, PROMISES, tell, type Entry, type Guarantee, type Model } from '.';
import { entriesOf, inTurn, operationOf, type HistoryStep } from './testing/histories';

const BOUND_US = 1_000_000;

function brokenIn(history: readonly Entry[], boundUs = BOUND_US): Guarantee[] {
  const found = history.flatMap((_, index) => judge(history, index, boundUs));
  return [...new Set(found.map(({ guarantee }) => guarantee))].sort();
}

const KNOWN: readonly { title: string; steps: readonly HistoryStep[]; broken: readonly Guarantee[] }[] = [
  {
    title: '[CM5] a new password is not known where its owner logs in',
    steps: [
      ['a', 'w', 'x', 1],
      ['a', 'r', 'x', null],
    ],
    broken: ['newest', 'oneOrder', 'readYourWrites'],
  },
  {
    title: '[CM6] an appointment that was there is gone when the calendar is looked at again',
    steps: [
      ['a', 'w', 'x', 1],
      ['b', 'r', 'x', 1],
      ['b', 'r', 'x', null],
    ],
    broken: ['monotonicReads', 'newest', 'oneOrder'],
  },
  {
    title: '[CM7] a program is installed that needs a library saved before it, and the library is not there',
    steps: [
      ['a', 'w', 'x', 1],
      ['a', 'w', 'y', 2],
      ['b', 'r', 'y', 2],
      ['b', 'r', 'x', null, [2]],
    ],
    broken: ['monotonicWrites', 'newest', 'oneOrder'],
  },
  {
    title: '[CM7] an older version of a text takes the place of the newer one',
    steps: [
      ['a', 'w', 'x', 2],
      ['a', 'w', 'x', 1],
    ],
    broken: ['monotonicWrites', 'newest', 'oneOrder'],
  },
  {
    title: '[CM8] on a bulletin board the answer is there, and its question is not',
    steps: [
      ['a', 'w', 'x', 1],
      ['b', 'r', 'x', 1],
      ['b', 'w', 'y', 2],
      ['c', 'r', 'y', 2],
      ['c', 'r', 'x', null, [2]],
    ],
    broken: ['newest', 'oneOrder', 'writesFollowReads'],
  },
  {
    title: '[CM9] the same where the answer is not there either: the reader went back in time',
    steps: [
      ['a', 'w', 'x', 1],
      ['b', 'r', 'x', 1],
      ['b', 'w', 'y', 2],
      ['c', 'r', 'y', 2],
      ['c', 'r', 'x', null],
    ],
    broken: ['monotonicReads', 'newest', 'oneOrder'],
  },
  {
    title: '[CM10] causal, not sequential: two readers see two writes in different orders',
    steps: [
      ['a', 'w', 'x', 1],
      ['b', 'w', 'y', 2],
      ['c', 'r', 'x', 1],
      ['c', 'r', 'y', null],
      ['d', 'r', 'y', 2],
      ['d', 'r', 'x', null],
    ],
    broken: ['newest', 'oneOrder'],
  },
  {
    title: '[CM10] causal, not sequential: each writes its own flag and does not see the other’s',
    steps: [
      ['a', 'w', 'x', 1],
      ['b', 'w', 'y', 2],
      ['a', 'r', 'y', null],
      ['b', 'r', 'x', null],
    ],
    broken: ['newest', 'oneOrder'],
  },
  {
    title: '[CM11] sequential, not linearizable: a read finds what was there before the last write',
    steps: [
      ['a', 'w', 'x', 1],
      ['b', 'r', 'x', null],
    ],
    broken: ['newest'],
  },
  {
    title: 'linearizable: all find the newest',
    steps: [
      ['a', 'w', 'x', 1],
      ['b', 'r', 'x', 1],
      ['b', 'w', 'x', 2],
      ['a', 'r', 'x', 2],
    ],
    broken: [],
  },
];

describe('known histories', () => {
  it.each(KNOWN)('$title', ({ steps, broken }) => {
    expect(brokenIn(inTurn(...steps))).toEqual(broken);
  });

  it('[CM11] while a write is under way some may see it and others not; then the first to see it decides', () => {
    const write = operationOf(['a', 'w', 'x', 1], 0, 100);
    const seen = operationOf(['b', 'r', 'x', 1], 10, 20);
    const together = operationOf(['c', 'r', 'x', null], 15, 25);
    const later = operationOf(['c', 'r', 'x', null], 30, 40);
    expect(brokenIn(entriesOf([seen, together, write]))).toEqual([]);
    expect(brokenIn(entriesOf([seen, later, write]))).toEqual(['newest']);
  });

  it('[CM12] a read may be out of date for as long as the bound, and no longer', () => {
    const history = inTurn(['a', 'w', 'x', 1], ['b', 'r', 'x', null]);
    expect(brokenIn(history, 5)).toEqual(['newest']);
    expect(brokenIn(history, 4)).toEqual(['newest', 'withinBound']);
  });

  it('[CM13] each comes with the operations that make it, in their order', () => {
    const history = inTurn(...KNOWN[4].steps);
    const found = judge(history, 4, BOUND_US);
    expect(found.map(({ guarantee, events }) => [guarantee, events])).toEqual([
      ['writesFollowReads', [0, 1, 2, 4]],
      ['oneOrder', [1, 2, 3, 4]],
      ['newest', [0, 4]],
    ]);
    expect(tell(history, found[0])).toBe(
      'c read nothing at a replica that had 2 but not 1, which its writer had read first.',
    );
  });
});

describe('models', () => {
  const isPartOf = (one: Model, other: Model): boolean =>
    PROMISES[one].every((guarantee) => (PROMISES[other] as readonly Guarantee[]).includes(guarantee));

  it('[CM1] causal promises the four guarantees of sessions together, and each stronger model all of the weaker', () => {
    for (const one of ['readYourWrites', 'monotonicReads', 'monotonicWrites', 'writesFollowReads'] as const)
      expect(isPartOf(one, 'causal')).toBe(true);
    expect(PROMISES.causal).toHaveLength(4);
    expect(isPartOf('causal', 'sequential')).toBe(true);
    expect(isPartOf('sequential', 'linearizable')).toBe(true);
    expect(isPartOf('bounded', 'linearizable')).toBe(true);
    expect(isPartOf('bounded', 'sequential')).toBe(false);
  });
});
