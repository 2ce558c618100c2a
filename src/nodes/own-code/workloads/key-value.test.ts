import { expect, it } from 'vitest';
import { keyValue } from './key-value';
import type { Ask, Op } from './operation';

/** An operation that takes 1 µs. */
function op(askedUs: number, ask: Ask, more: Partial<Op> = {}): Op {
  const times = { askedUs, atUs: askedUs, endedUs: askedUs + 1, event: askedUs, finalTry: 0 };
  return {
    $shared: true,
    client: 'c1',
    node: 'n1',
    ask: { key: 0, ...ask },
    end: 'ok',
    code: -1,
    got: [''],
    ...times,
    ...more,
  };
}
const write = (us: number, value: number, more?: Partial<Op>): Op => op(us, { type: 'write', value }, more);
const read = (us: number, value: number, more?: Partial<Op>): Op =>
  op(us, { type: 'read' }, { got: [`${value}`], ...more });
const told = (ops: Op[], last: Op) =>
  keyValue(true).judge(last, { ops, open: [], ids: [], isSettled: false, absent: null });

const unanswered = Array.from({ length: 40 }, (_, i) => write(10, 100 + i, { end: 'none' }));
const refusal = op(20, { type: 'cas', from: 1, to: 2 }, { end: 'error', code: 22 });

it('lets a write without an answer explain a refused cas', () => {
  expect(told([write(0, 1)], refusal)?.says).toBe('n1 refused to change 1 to 2, but the value was 1.');
  expect(told([write(0, 1), ...unanswered], refusal)).toBeNull();
  expect(told([write(0, 1), ...unanswered, refusal], read(30, 1))?.says).toMatch(/no order/);
});

it('names the read that has seen a newer value', () => {
  expect(told([write(0, 1), ...unanswered, read(20, 114)], read(30, 1))?.says).toBe(
    'A client read 1 under key 0 at n1, but n1 had already returned the newer 114.',
  );
});

it('decides when much overlaps, or says that it gives up', () => {
  const overlapping = Array.from({ length: 25 }, (_, i) => [write(0, i), read(0, i)]).flat();
  expect(told([...overlapping, read(10, 1)], read(20, 2))?.says).toMatch(/already returned/);
  expect(told(overlapping, read(10, 1))).toBeNull();
  expect(told(overlapping, refusal)).toBeNull();
  expect(told([...overlapping, read(10, 1)], refusal)?.isDoubt).toBe(true);
  const swap = (from: number): Op => op(15, { type: 'cas', from, to: 99 }, { end: 'none' });
  expect(told([...overlapping, read(10, 1), swap(1)], refusal)).toBeNull();
  expect(told([write(0, 5), write(5, 1), swap(5)], refusal)?.says).toMatch(/^n1 refused/);
});

it('takes a guess back that leaves no value for a later refusal', () => {
  const overlapping = Array.from({ length: 25 }, (_, i) => [write(0, i + 10), read(0, i + 10)]).flat();
  const early = op(6, { type: 'cas', from: 9, to: 8 }, { end: 'error', code: 22 });
  const slow = write(5, 7, { endedUs: 19 });
  expect(told([...overlapping, slow, early, write(10, 1)], refusal)).toBeNull();
});
