// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  commit,
  createOutboxStore,
  createReading,
  forgetUpTo,
  markSeen,
  numberEvent,
  nextWrites,
  readLog,
  readTable,
  takeEffect,
  positionToSave,
  rowsToMarkDone,
  tickOff,
  type OutboxRow,
  type OutboxStore,
} from './index';

/** Commits events of these keys, which were written in the order of their keys. */
function committed(...keys: number[]): OutboxStore {
  const store = createOutboxStore();
  const numbers = new Map([...keys].sort((a, b) => a - b).map((key) => [key, numberEvent(store)]));
  for (const key of keys) commit(store, { key, event: null }, numbers.get(key) ?? 0, 0);
  return store;
}

const keysOf = (rows: readonly OutboxRow[]) => rows.map(({ key }) => key);

describe('the outbox', () => {
  it('[OB1] has an event where there is a change, and neither twice', () => {
    const store = committed(1);
    expect(commit(store, { key: 1, event: null }, numberEvent(store), 0)).toBe(false);
    expect(commit(store, { key: 2 }, numberEvent(store), 0)).toBe(true);
    expect([...store.orders]).toEqual([1, 2]);
    expect([...store.outbox.keys()]).toEqual([1]);
  });

  it('[OB2] [OB3] [OB4] the table is read by number, the log by commit', () => {
    const store = committed(2, 3, 1);
    expect(keysOf(readTable(store, 10))).toEqual([1, 2, 3]);
    expect(keysOf(readLog(store, 0, 10))).toEqual([2, 3, 1]);
    expect(keysOf(readLog(store, 1, 1))).toEqual([3]);
    expect(keysOf(readTable(store, 2))).toEqual([1, 2]);
  });

  it('[OB5] what was ticked off is not read again', () => {
    const store = committed(2, 3, 1);
    expect(tickOff(store, { keys: [3, 9] })).toEqual([3]);
    expect(keysOf(readTable(store, 10))).toEqual([1, 2]);
    expect(tickOff(store, { upToPosition: 1 })).toEqual([2]);
    expect(keysOf(readLog(store, 0, 10))).toEqual([1]);
  });
});

describe('the relay', () => {
  const readingOf = (store: OutboxStore, ...published: number[]) => ({
    rows: readLog(store, 0, 10),
    published: new Set(published),
  });

  it('[OB6] ticks off what was published, and nothing else', () => {
    const store = committed(1, 2, 3);
    expect(rowsToMarkDone(readingOf(store, 1, 3), { marksUpToHighest: false })).toEqual({ keys: [1, 3] });
    expect(rowsToMarkDone(readingOf(store), { marksUpToHighest: false })).toBeNull();
  });

  it('[OB6] going by the last number passes over what was committed late', () => {
    const store = createOutboxStore();
    const [slow, quick] = [numberEvent(store), numberEvent(store)];
    commit(store, { key: 8, event: null }, quick, 0);
    const reading = { ...createReading(), rows: readTable(store, 10) };
    reading.published.add(8);
    commit(store, { key: 7, event: null }, slow, 0);
    const ticks = rowsToMarkDone(reading, { marksUpToHighest: true });
    expect(ticks).toEqual({ upToNumber: quick });
    if (ticks) tickOff(store, ticks);
    expect([...store.orders]).toEqual([8, 7]);
    expect(readTable(store, 10)).toEqual([]);
  });

  it('[OB7] confirms the log up to the first event that was not published', () => {
    const store = committed(4, 5, 6);
    expect(positionToSave(readingOf(store, 4, 6))).toEqual({ upToPosition: 1 });
    expect(positionToSave(readingOf(store, 5, 6))).toBeNull();
    expect(positionToSave(readingOf(store, 4, 5, 6))).toEqual({ upToPosition: 3 });
    const reading = readingOf(store, 4, 6);
    forgetUpTo(reading, 1);
    expect([keysOf(reading.rows), [...reading.published]]).toEqual([[5, 6], [6]]);
  });
});

describe('writing to two places', () => {
  it('[OB8] only the outbox is done in one step', () => {
    const plans = Object.fromEntries(
      (['outbox', 'after', 'before', 'together'] as const).map((plan) => [
        plan,
        [0, 1, 2].map((round) => nextWrites(plan, round, false)).filter((steps) => steps.length > 0),
      ]),
    );
    const takesOneStep = Object.entries(plans).filter(([, stages]) => stages.flat().length === 1);
    expect(takesOneStep.map(([name]) => name)).toEqual(['outbox']);
    for (const [name, stages] of Object.entries(plans)) {
      if (name !== 'outbox') expect(stages.flat().sort()).toEqual(['publish', 'store']);
    }
  });
});

describe('the inbox', () => {
  it('[OB9] lets a message take effect once, and as often as it comes where repeats are let in', () => {
    const times = new Map<string, number>();
    expect([1, 2].map(() => takeEffect(times, 'a', true).tookEffect)).toEqual([true, false]);
    expect(takeEffect(times, 'a', false)).toEqual({ before: 1, tookEffect: true });
    expect(times.get('a')).toBe(2);
  });

  it('[OB10] marked first, a message that never took effect is taken for a repeat', () => {
    const seen = new Set<string>();
    expect([markSeen(seen, 'a'), markSeen(seen, 'a')]).toEqual([false, true]);
  });
});

/**
 * A random event: a transaction begins, an open one is committed or rolled back, or the relay does its next step or
 * crashes.
 */
const input = fc.record({
  do: fc.constantFrom('begin', 'commit', 'rollBack', 'relay', 'crash'),
  n: fc.nat(9),
});

/** Runs a relay step by step through a schedule, and then until no event is left. @returns the published events */
function relayed(followsLog: boolean, inputs: readonly { do: string; n: number }[]) {
  const store = createOutboxStore();
  const open: { key: number; number: number }[] = [];
  const published: number[] = [];
  let reading = createReading();
  let key = 0;
  const step = (): void => {
    const next = reading.rows.find((row) => !reading.published.has(row.key));
    if (next !== undefined) {
      published.push(next.key);
      reading.published.add(next.key);
      return;
    }
    const ticks = followsLog ? positionToSave(reading) : rowsToMarkDone(reading, { marksUpToHighest: false });
    if (ticks) tickOff(store, ticks);
    reading = { ...createReading(), rows: followsLog ? readLog(store, 0, 3) : readTable(store, 3) };
  };
  for (const one of inputs) {
    if (one.do === 'begin') open.push({ key: ++key, number: numberEvent(store) });
    else if (one.do === 'relay') step();
    else if (one.do === 'crash') reading = createReading();
    else {
      for (const ended of open.splice(one.n % Math.max(1, open.length), 1))
        if (one.do === 'commit') commit(store, { key: ended.key, event: null }, ended.number, 0);
    }
  }
  while (store.outbox.size > 0) step();
  return { published, changes: store.orders };
}

describe('laws', () => {
  it.each([true, false])(
    'all that is committed is published, and nothing else: by the log %s',
    async (log) => {
      await fc.assert(
        fc.property(fc.array(input, { maxLength: 60 }), (inputs) => {
          const { published, changes } = relayed(log, inputs);
          expect([...new Set(published)].sort()).toEqual([...changes].sort());
        }),
      );
    },
  );

  it('some of it more than once, when the relay crashes', () => {
    const inputs = ['begin', 'commit', 'relay', 'relay', 'crash'].map((name) => ({ do: name, n: 0 }));
    expect(relayed(false, inputs).published).toEqual([1, 1]);
  });
});
