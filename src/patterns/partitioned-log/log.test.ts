// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  admits,
  appendRecords,
  appendStored,
  beginAgain,
  compact,
  createPartitionLog,
  endOfEpoch,
  expire,
  lastEpoch,
  offsetOf,
  readLog,
  recordsIn,
  startOfEpoch,
  truncateLog,
  type PartitionLog,
  type RecordBatch,
} from './index';

const SEGMENT = 4;

function batch(keys: readonly number[], sequence = 0, era = 0): RecordBatch {
  const numbers = keys.map((_, i) => sequence + i + 1);
  return { $shared: true, producer: 'p', era, sequence, keys, numbers, madeAtUs: keys.map(() => 0) };
}

/** A log with one batch per key. Each batch has one record. */
function logOf(keys: readonly number[], epochs: readonly number[] = []): PartitionLog {
  const log = createPartitionLog();
  for (const [i, key] of keys.entries()) appendRecords(log, batch([key], i), epochs[i] ?? 1, i, SEGMENT);
  return log;
}

/** Offsets and keys of all records from an offset on. */
function read(log: PartitionLog, from = log.start, upTo = Infinity, records = Infinity): [number, number][] {
  return readLog(log, from, upTo, records).flatMap((stored) =>
    stored.records.keys.map((key, i): [number, number] => [offsetOf(stored, i), key]),
  );
}

describe('the log', () => {
  it('[PL1] gives the next offset, whatever the size of batches and segments', () => {
    const log = createPartitionLog();
    for (const keys of [[1, 2, 3], [4], [5, 6, 7, 8, 9], [10]])
      appendRecords(log, batch(keys, log.end), 1, 0, SEGMENT);
    expect(read(log)).toEqual(Array.from({ length: 10 }, (_, i) => [i, i + 1]));
    expect([log.start, log.end, recordsIn(log)]).toEqual([0, 10, 10]);
  });

  it('[PL2] takes the batches of a producer in their sequence, and once', () => {
    const log = logOf([1, 2, 3]);
    expect(admits(log, batch([4], 3))).toBe('append');
    expect(admits(log, batch([3], 2))).toBe('repeated');
    expect(admits(log, batch([5], 4))).toBe('gap');
    expect(admits(log, batch([4], 3, -1))).toBe('append');
  });

  it('[PL2] a new era begins at 0, whichever of its batches comes first', () => {
    const log = logOf([1, 2, 3]);
    expect(admits(log, batch([5], 1, 1))).toBe('gap');
    expect(admits(log, batch([4], 0, 1))).toBe('append');
    appendRecords(log, batch([4], 0, 1), 1, 0, SEGMENT);
    expect(admits(log, batch([4], 3, 0))).toBe('gap');
    expect(admits(createPartitionLog(), batch([9], 7))).toBe('gap');
  });

  it('[PL8] passes over a gap when nothing before the batch will come, and takes what comes all the same once', () => {
    const log = logOf([1, 2, 3]);
    const behind: RecordBatch = { ...batch([5], 4), goesOn: true };
    expect(admits(log, behind)).toBe('append');
    appendRecords(log, behind, 1, 0, SEGMENT);
    // The batch that was given up arrives late, and then the batch that was sent before the gap was known.
    for (const late of [batch([4], 3), batch([5], 4), behind]) expect(admits(log, late)).toBe('repeated');
    expect(admits(log, batch([6], 5))).toBe('append');
    expect(admits(createPartitionLog(), { ...batch([9], 7), goesOn: true })).toBe('append');
  });

  it('[PL3] is read from any offset, up to another, in whole batches', () => {
    const log = logOf([1, 2, 3, 4, 5, 6, 7, 8, 9]);
    expect(read(log, 3, 7)).toEqual([3, 4, 5, 6].map((offset) => [offset, offset + 1]));
    expect(read(log, 2, Infinity, 3)).toHaveLength(3);
    expect(read(log, 9)).toEqual([]);
    const wide = createPartitionLog();
    appendRecords(wide, batch([1, 2, 3]), 1, 0, SEGMENT);
    expect(read(wide, 1).map(([offset]) => offset)).toEqual([0, 1, 2]);
  });

  it('[PL4] knows where each epoch ends', () => {
    const log = logOf([1, 2, 3, 4, 5], [1, 1, 3, 3, 4]);
    expect(lastEpoch(log)).toBe(4);
    expect([1, 2, 3, 4, 9].map((epoch) => endOfEpoch(log, epoch))).toEqual([
      { epoch: 1, end: 2 },
      { epoch: 1, end: 2 },
      { epoch: 3, end: 4 },
      { epoch: 4, end: 5 },
      { epoch: 4, end: 5 },
    ]);
    expect(endOfEpoch(log, 0)).toEqual({ epoch: -1, end: 0 });
  });

  it('[PL17] knows where the epoch of its leader begins, before and after the first record of it', () => {
    const log = logOf([1, 2, 3], [1, 1, 3]);
    expect([3, 4].map((epoch) => startOfEpoch(log, epoch))).toEqual([2, 3]);
    appendRecords(log, batch([4], 3), 4, 0, SEGMENT);
    appendRecords(log, batch([5], 4), 4, 0, SEGMENT);
    expect(startOfEpoch(log, 4)).toBe(3);
    expect(startOfEpoch(createPartitionLog(), 1)).toBe(0);
  });

  it('[PL4] after any cut it is the log it was then', async () => {
    const lengths = fc.array(fc.integer({ min: 1, max: 5 }), { minLength: 1, maxLength: 12 });
    await fc.assert(
      fc.property(lengths, fc.nat(60), (sizes, at) => {
        const log = createPartitionLog();
        for (const size of sizes)
          appendRecords(
            log,
            batch(
              Array.from({ length: size }, (_, i) => log.end + i),
              log.end,
            ),
            1,
            0,
            SEGMENT,
          );
        const to = Math.min(at, log.end);
        const before = read(log).filter(([offset]) => offset < to);
        expect(truncateLog(log, to)).toBe(sizes.reduce((sum, size) => sum + size, 0) - to);
        expect(read(log)).toEqual(before);
        expect([log.end, recordsIn(log)]).toEqual([to, to]);
        expect(admits(log, batch([0], to))).toBe('append');
      }),
    );
  });

  it('[PL5] drops old segments as a whole, read or not, and begins later', () => {
    const log = logOf([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
    expect(expire(log, 3, 10)).toBe(0);
    expect(expire(log, 4, 3)).toBe(0);
    expect(expire(log, 4, 10)).toBe(4);
    expect([log.start, log.end, read(log)[0]]).toEqual([4, 10, [4, 5]]);
  });
});

describe('a log that begins again', () => {
  it('[PL7] has nothing, and goes on from the offset as any other', () => {
    const log = logOf([1, 2, 3, 4, 5, 6]);
    beginAgain(log, 40);
    expect([log.start, log.end, read(log), lastEpoch(log)]).toEqual([40, 40, [], -1]);
    appendRecords(log, batch([7], 6), 2, 0, SEGMENT);
    expect(read(log)).toEqual([[40, 7]]);
    expect(endOfEpoch(log, 1)).toEqual({ epoch: -1, end: 40 });
  });
});

describe('compaction', () => {
  it('[PL6] keeps the newest of each key in full segments, with their offsets', () => {
    const log = logOf([1, 2, 1, 3, 2, 1, 1, 1, 1, 2]);
    expect(compact(log, 10)).toBe(5);
    expect(read(log)).toEqual([
      [3, 3],
      [4, 2],
      [7, 1],
      [8, 1],
      [9, 2],
    ]);
    expect(compact(log, 10)).toBe(0);
    expect([log.end, recordsIn(log)]).toEqual([10, 5]);
  });

  it('[PL6] leaves alone what a replica may lack', () => {
    const log = logOf([1, 1, 1, 1, 1, 1, 1, 1, 1]);
    expect(compact(log, 7)).toBe(3);
    expect(read(log).map(([offset]) => offset)).toEqual([3, 4, 5, 6, 7, 8]);
  });

  it('a follower copies a compacted log with its gaps', () => {
    const [log, copy] = [logOf([1, 2, 1, 1, 2, 1, 1, 1, 1]), createPartitionLog()];
    compact(log, 9);
    for (const stored of readLog(log, 0, Infinity, Infinity)) appendStored(copy, stored, SEGMENT);
    expect(read(copy)).toEqual(read(log));
    expect(copy.end).toBe(log.end);
  });
});
