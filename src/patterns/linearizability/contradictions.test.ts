// @quick
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { checkHistory, contradicted, createRegisterTold, registerModel, type Operation } from './index';
import type { RegisterCommand } from './register';

const INITIAL = 0;

type Drawn = {
  writes: boolean;
  /** For a read: the number of one of the written values, or the first value. */
  pick: number;
  from: number;
  lasts: number;
  known: boolean;
};

const drawn = fc.record<Drawn>({
  writes: fc.boolean(),
  pick: fc.nat(4),
  from: fc.nat(60),
  lasts: fc.integer({ min: 1, max: 25 }),
  known: fc.boolean(),
});

/** Operations at different instants. No read returns a value before its write was called. */
function historyOf(all: readonly Drawn[]): Operation<RegisterCommand>[] {
  const writes = all.filter((one) => one.writes);
  return all.flatMap((one, index): Operation<RegisterCommand>[] => {
    const calledAt = one.from * 100 + index;
    const returnedAt = (one.from + one.lasts) * 100 + 50 + index;
    const client = String(index);
    if (one.writes) {
      const command = { do: 'write', value: writes.indexOf(one) + 1 } as const;
      return [{ client, command, calledAt, returnedAt: one.known ? returnedAt : null }];
    }
    const value = one.pick % (writes.length + 1);
    const writer = all.findIndex((other) => other === writes[value - 1]);
    const begun = writer < 0 ? 0 : (all[writer]?.from ?? 0) * 100 + writer;
    return begun < returnedAt
      ? [{ client, command: { do: 'read' }, calledAt, returnedAt, result: value }]
      : [];
  });
}

it('[LIN19] the first value that took the place of a known one is found among hundreds', async () => {
  const operation = fc.record({ value: fc.nat(299), from: fc.nat(50), known: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(operation, { minLength: 300, maxLength: 600 }), (all) => {
      const register = createRegisterTold(INITIAL);
      const told = new Map([[INITIAL, { endUs: -1, callUs: -1 }]]);
      for (const [i, { value, from, known }] of all.entries()) {
        const [callUs, endUs] = [Math.max(0, i * 10 - from * 20), known ? i * 10 + 5 : null];
        const own = told.get(value) ?? { endUs: Infinity, callUs: -1 };
        told.set(value, own);
        own.endUs = Math.min(own.endUs, endUs ?? Infinity);
        own.callUs = Math.max(own.callUs, callUs);
        const wrong = [...told].find(
          ([, other]) => other !== own && other.endUs < callUs && own.endUs < other.callUs,
        );
        expect(contradicted(register, value, callUs, endUs)).toBe(wrong?.[0] ?? null);
      }
    }),
    { numRuns: 30 },
  );
});

it('[LIN19] an operation contradicts others exactly when the history is not linearizable', async () => {
  let broken = 0;
  await fc.assert(
    fc.property(fc.array(drawn, { minLength: 2, maxLength: 9 }), (all) => {
      const history = historyOf(all);
      const register = createRegisterTold(INITIAL);
      const inOrder = history.toSorted((a, b) => (a.returnedAt ?? 1e9) - (b.returnedAt ?? 1e9));
      const found = inOrder.some(({ command, result, calledAt, returnedAt }) => {
        const value = command.do === 'write' ? command.value : result;
        return contradicted(register, Number(value), calledAt, returnedAt) !== null;
      });
      const { verdict } = checkHistory(registerModel(INITIAL), history);
      broken += Number(found);
      expect(found).toBe(verdict === 'notLinearizable');
    }),
    { numRuns: 600, seed: 11 },
  );
  expect(broken).toBeGreaterThan(60);
});
