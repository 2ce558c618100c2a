// @quick
/** Compares the check of a growing history in parts with the check of the whole history. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { checkHistory, keyValueModel, settledPart, type KeyValueCommand, type Operation } from '.';
import { happened, SUBJECTS } from './testing/objects';

const subject = SUBJECTS.find(({ name }) => name === 'key-value') ?? SUBJECTS[0];
/** Operations on one key. Some of them overlap, and one has another result. */
const operationsOnKey = fc
  .tuple(happened(subject, { minLength: 4, maxLength: 16 }, 12), fc.nat(15), subject.anyResult)
  .map(([all, changed, result]) =>
    all
      .map((one, i) => (i === changed && one.result !== undefined ? { ...one, result } : one))
      .map((one) => one as Operation<KeyValueCommand>)
      .filter(({ command }) => command.key === 'a'),
  );
const holds = (operations: readonly Operation<KeyValueCommand>[]): boolean =>
  checkHistory(keyValueModel(), operations).verdict === 'linearizable';

/** The history after this many calls, just before the next one. Operations that are still open have not returned. */
function asKnownAfter<C>(byCall: readonly Operation<C>[], calls: number): Operation<C>[] {
  const nextCall = byCall.at(calls)?.calledAt ?? Infinity;
  return byCall
    .slice(0, calls)
    .map((one) =>
      one.returnedAt !== null && one.returnedAt < nextCall ? one : { ...one, returnedAt: null },
    );
}

it('[LIN20] what was settled by an operation that was alone need not be looked at again', async () => {
  const seen = { whole: 0, brokenBefore: 0, brokenAfter: 0 };
  await fc.assert(
    fc.property(operationsOnKey, fc.nat(13), (operations, calls) => {
      const byCall = operations.toSorted((a, b) => a.calledAt - b.calledAt);
      const settled = settledPart(asKnownAfter(byCall, calls));
      if (settled === null) return;
      const before = holds(byCall.slice(0, settled.count));
      const after = holds([settled.write, ...byCall.slice(settled.count)]);
      expect(before && after).toBe(holds(operations));
      if (before && after) seen.whole++;
      if (!before) seen.brokenBefore++;
      if (!after) seen.brokenAfter++;
    }),
    { numRuns: 2_000 },
  );
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(20);
});

it('[LIN20] nothing is settled while an operation may still take effect, or what the key held is not known', () => {
  const op = (calledAt: number, returnedAt: number | null, command: object, result?: boolean | string) =>
    ({
      client: 'c',
      calledAt,
      returnedAt,
      command: { key: 'a', ...command },
      result,
    }) as Operation<KeyValueCommand>;
  const put = { do: 'put', value: 'x' };
  expect(settledPart([])).toBeNull();
  expect(settledPart([op(0, null, put), op(1, 2, put)])).toBeNull();
  expect(settledPart([op(0, 1, put), op(1, 2, put)])).toBeNull();
  expect(settledPart([op(0, 1, { do: 'append', value: 'x' })])).toBeNull();
  expect(settledPart([op(0, 1, { do: 'compareAndSet', from: 'x', to: 'y' }, false)])).toBeNull();
  const swapped = op(3, 4, { do: 'compareAndSet', from: 'x', to: 'y' }, true);
  expect(settledPart([op(0, 1, put), swapped, op(5, null, put)])).toMatchObject({
    count: 2,
    write: { calledAt: 3, returnedAt: 4, command: { do: 'put', value: 'y' } },
  });
});
