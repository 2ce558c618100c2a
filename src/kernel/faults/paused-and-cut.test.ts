// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Input } from '../shared/input';
import type { Message } from '../network/message';
import { during, entriesOf, MS, plannedKind, tinyKind, tinyLink, tinyRun } from '../testing/tiny';
import type { PlannedAction } from '../testing/tiny';

const LATENCY_MS = 12;
const SENT_AT_MS = Array.from({ length: 100 }, (_, ms) => ms);

type Span = readonly [fromMs: number, toMs: number];
const span = fc
  .tuple(fc.nat(110), fc.integer({ min: 1, max: 30 }))
  .map(([ms, lasts]): Span => [ms, ms + lasts]);
const cut = fc.constantFrom(
  ['cut', 'a->b'],
  ['cut', 'a<->b'],
  ['partition', 'a | b'],
  ['isolate', 'b'],
  ['isolate', 'a'],
);
const faults = fc.record({
  pauses: fc.array(span, { minLength: 1, maxLength: 4 }),
  cuts: fc.array(fc.tuple(span, cut), { minLength: 1, maxLength: 4 }),
});
type Faults = typeof faults extends fc.Arbitrary<infer Value> ? Value : never;

function inputsOf({ pauses, cuts }: Faults): Input[] {
  return [
    ...pauses.map((times) => during(...times, 'pause', 'b')),
    ...cuts.map(([times, [action, target]]) => during(...times, action, target)),
  ]
    .map((input, index) => ({ ...input, id: String(index) }))
    .sort((one, other) => one.atUs - other.atUs);
}

/** `a` sends `b` a message every millisecond. */
function start(given: Faults) {
  const handled: [number: number, ms: number][] = [];
  const plan = SENT_AT_MS.map((ms): PlannedAction => [
    ms,
    (ctx) => {
      ctx.send('b', 'note', null);
    },
  ]);
  const b = tinyKind({ onMessage: (ctx, _state, { number }) => handled.push([number, ctx.nowUs / MS]) });
  const links = [tinyLink('a', 'b', { latencyMs: LATENCY_MS }), tinyLink('b', 'a')];
  return { ...tinyRun({ nodes: { a: plannedKind(plan), b }, links }, inputsOf(given)), handled };
}

const covers = (spans: readonly Span[], ms: number): boolean =>
  spans.some(([from, to]) => from <= ms && ms < to);

describe('a cut link to a paused node', () => {
  it('[K-N5] [K-L4] drops a message when it is sent or arrives, and none that already waits', async () => {
    await fc.assert(
      fc.property(faults, (given) => {
        const { sim, handled, refusals } = start(given);
        sim.advance(200 * MS);
        const cuts = given.cuts.map(([times]) => times);
        const expected = { handled: [] as number[][], lost: [] as number[][] };
        for (const sentMs of SENT_AT_MS) {
          let ms = sentMs + LATENCY_MS;
          const lostMs = [sentMs, ms].find((one) => covers(cuts, one));
          while (covers(given.pauses, ms)) ms++;
          if (lostMs === undefined) expected.handled.push([sentMs + 1, ms]);
          else expected.lost.push([sentMs + 1, lostMs]);
        }
        const byNumber = (rows: number[][]) => rows.toSorted(([one], [other]) => one - other);
        const lost = entriesOf(sim, 'drop').map(({ subject, atUs }) => [
          (subject as { message: Message }).message.number,
          atUs / MS,
        ]);
        expect(refusals).toEqual([]);
        expect({ handled: byNumber(handled), lost: byNumber(lost) }).toEqual(expected);
      }),
      { numRuns: 200, seed: 1 },
    );
  });

  it('[K-T4] [K-T7] gives the same run step by step, and each step is the event that was announced', async () => {
    await fc.assert(
      fc.property(faults, (given) => {
        const [stepped, whole] = [start(given).sim, start(given).sim];
        for (let next = stepped.peek(); next; next = stepped.peek()) {
          stepped.step();
          expect(stepped.world.nowUs).toBe(next.atUs);
        }
        whole.advance(200 * MS);
        expect(stepped.hashHex()).toBe(whole.hashHex());
      }),
      { numRuns: 40, seed: 1 },
    );
  });
});
