/** The invariant only checks the new part of a history. Its result must equal that of a check of the whole history. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { World } from '../../../kernel/world';
import { closeOperation, createClientHistory, type ClientHistory } from '../../toolkit/client-history';
import { STORE_CLIENT } from '../kinds';
import { invariant } from './linearizable';

const CLIENTS = 4;
const APART_US = 100_000;

/** An operation that takes effect in its turn, at a time between its call and its end. */
interface Course {
  kind: 'read' | 'write' | 'cas';
  key: number;
  leadUs: number;
  lagUs: number;
  end: 'told' | 'toldOld' | 'unknown' | 'failed';
}

const courses: fc.Arbitrary<Course[]> = fc.array(
  fc.record({
    kind: fc.constantFrom('read' as const, 'read' as const, 'write' as const, 'cas' as const),
    key: fc.nat(1),
    leadUs: fc.nat(90_000),
    lagUs: fc.nat(90_000),
    end: fc.oneof(
      { weight: 30, arbitrary: fc.constant('told' as const) },
      { weight: 1, arbitrary: fc.constant('toldOld' as const) },
      { weight: 1, arbitrary: fc.constantFrom('unknown' as const, 'failed' as const) },
    ),
  }),
  { minLength: 10, maxLength: 60, size: 'max' },
);

/** The events of the clients' histories, in the order of time. */
function momentsOf(list: readonly Course[], histories: readonly ClientHistory[]): [us: number, () => void][] {
  const held: (number | null)[][] = [[null], [null]];
  const moments = list.flatMap(({ kind, key, leadUs, lagUs, end }, i): [number, () => void][] => {
    const atUs = (i + 1) * APART_US;
    const past = held[key];
    const before = past[past.length - 1];
    const value = i + 1;
    const operation = {
      read: { $shared: true, kind: 'read', key } as const,
      write: { $shared: true, kind: 'write', key, value } as const,
      cas: { $shared: true, kind: 'cas', key, expected: before, value } as const,
    }[kind];
    if (kind !== 'read' && end !== 'failed') past.push(value);
    const shown = end === 'toldOld' ? past[0] : before;
    const history = histories[i % CLIENTS];
    const session = `c${i % CLIENTS}-${i}`;
    const place = history.open.push(null) - 1;
    return [
      [
        atUs - leadUs,
        () => {
          const invokedUs = atUs - leadUs;
          history.open[place] = { $shared: true, session, serial: 1, operation, invokedUs, request: i };
        },
      ],
      [
        atUs + lagUs,
        () => {
          const told = { ok: true, value: kind === 'read' ? shown : null };
          closeOperation(history, place, end.startsWith('told') ? told : (end as 'failed'), atUs + lagUs);
        },
      ],
    ];
  });
  return moments.sort(([a], [b]) => a - b);
}

it('says at every moment what a look at the whole history says', async () => {
  let broken = 0;
  await fc.assert(
    fc.property(courses, (list) => {
      const histories = Array.from({ length: CLIENTS }, createClientHistory);
      const nodes = histories.map((durable, index) => ({ index, kind: STORE_CLIENT, state: { durable } }));
      const memo = invariant.init();
      for (const [nowUs, happen] of momentsOf(list, histories)) {
        happen();
        const world = { nodes, nowUs } as unknown as World;
        const before = invariant.says(memo);
        const held = invariant.check(memo, world, -1);
        // The invariant has not checked again so soon.
        if (held && invariant.says(memo) === before) continue;
        const whole = invariant.init();
        expect([held, invariant.says(memo)]).toEqual([
          invariant.check(whole, world, -1),
          invariant.says(whole),
        ]);
        if (held) continue;
        broken++;
        return;
      }
    }),
    { numRuns: 300 },
  );
  expect(broken).toBeGreaterThan(30);
});
