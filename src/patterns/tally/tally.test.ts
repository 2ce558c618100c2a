// @quick
import { expect, it } from 'vitest';
import {
  CLOSE_MARK,
  countRecord,
  emptyTally,
  recordOf,
  resume,
  save,
  saveCounts,
  stillOpen,
  type CountedVote,
} from './index';

const vote = (voter: number, option: number): number => recordOf({ voter, option });
const LOG = [vote(1, 0), vote(2, 1), vote(1, 2), vote(3, 1), vote(2, 1), CLOSE_MARK, vote(4, 3)];

/** Counts the log with a snapshot at one offset, and a crash at a later one. */
function countWith(
  savedAt: number,
  crashAt: number,
  isApart: boolean,
  keeps: CountedVote = 'first',
): number[] {
  const snapshot = emptyTally();
  let tally = resume(snapshot);
  const readTo = (end: number): void => {
    while (tally.position < end) countRecord(tally, snapshot, tally.position, LOG[tally.position], keeps);
  };
  readTo(savedAt);
  save(tally, snapshot);
  readTo(crashAt);
  if (isApart) saveCounts(tally, snapshot);
  tally = resume(snapshot);
  readTo(LOG.length);
  return tally.votes;
}

it.each([
  ['first', [1, 2, 0, 0]],
  ['last', [0, 2, 1, 0]],
] as const)(
  'counts the %s votes before the close, wherever it saves and crashes [TA2] [TA3] [TA4]',
  (keeps, votes) => {
    for (let savedAt = 0; savedAt <= LOG.length; savedAt++)
      for (let crashAt = savedAt; crashAt <= LOG.length; crashAt++)
        expect(countWith(savedAt, crashAt, false, keeps)).toEqual(votes);
  },
);

it('counts the votes since the snapshot twice when the counts are saved alone [TA5]', () => {
  expect(countWith(1, 4, true)).toEqual([1, 4, 0, 0]);
});

it('waits for partitions that are open or silent [TA6]', () => {
  const reports = new Map([true, false].map((isClosed, partition) => [partition, { isClosed }]));
  expect(stillOpen(reports, 3)).toEqual([1, 2]);
});
