// @slow
/** The shared rate limit and the payment: other right solutions pass, and the usual mistakes fail. */
import { expect, it } from 'vitest';
import { checked, firstFailure } from './testing/checks';
import { js, rightSolution } from './testing/solutions';

/** A bucket in the memory of a gateway, filled by the clock. */
const local = (tokens: string, everyMs: number): string => `let [tokens, at] = [${tokens}, Date.now()];
node.on('take', () => {
  [tokens, at] = [Math.min(${tokens}, tokens + (Date.now() - at) / ${everyMs}), Date.now()];
  return { allowed: tokens >= 1 && tokens-- > 0 };
});`;

/** Counts in lin-kv. `next` gives the new value from the old one and the time, or null to deny. */
const inStore = (next: string): string => `const ask = (body) => node.rpc('lin-kv', body);
node.on('take', async () => {
  for (;;) {
    const { ms } = await ask({ type: 'time' });
    const { value: from } = await ask({ type: 'read', key: 0 }).catch((e) => e.code === 20 ? { value: 0 } : Promise.reject(e));
    const to = ${next};
    if (to === null) return { allowed: false };
    const error = await ask({ type: 'cas', key: 0, from, to, create_if_not_exists: true }).then(() => null, (e) => e);
    if (!error) return { allowed: true };
    if (error.code !== 22) throw error;
  }
});`;

function changed(id: string, from: string, to: string): string {
  const { source } = rightSolution(id);
  expect(source).toContain(from);
  return source.replace(from, to);
}

const TOO_MANY = /your nodes allowed \d+ requests\. The bucket has only/;
const TOO_FEW = /allow only \d+ % of the requests that the bucket has tokens for/;

it.each([
  ['a third of the bucket in each gateway', local('5 / 3', 600), TOO_FEW],
  [
    'no burst',
    inStore('from <= ms ? ms + 200 : null'),
    /denies a request, although the bucket has had time to fill/,
  ],
  [
    'a fixed window',
    inStore('from < 5 * Math.floor(ms / 1000) + 5 ? Math.max(from, 5 * Math.floor(ms / 1000)) + 1 : null'),
    TOO_MANY,
  ],
  ['a bucket without a rim', changed('limiter', 'Math.min(5, ', '('), TOO_MANY],
  [
    'read, then write',
    changed('limiter', "type: 'cas', key: 'bucket', from, to", "type: 'write', key: 'bucket', value: to"),
    TOO_MANY,
  ],
  [
    'a gateway that fails open',
    changed(
      'limiter',
      'if (error.code !== 22) throw error;',
      'if (error.code !== 22) return { allowed: true };',
    ),
    TOO_MANY,
  ],
  [
    'tokens that a gateway takes in advance',
    inStore('Math.max(from, ms) - ms <= 800 ? Math.max(from, ms) + (from < ms + 200 ? 400 : 200) : null')
      .replace('  for (;;) {', 'if (spare > 0) return { allowed: spare-- > 0 };\n$&')
      .replace('if (!error)', 'if (!error && from < ms + 200) spare++;\n$&')
      .replace(/^/, 'let spare = 0;\n'),
    TOO_MANY,
  ],
  ['no truth value', "node.on('take', () => ({ allowed: 1 }));", /It must be true or false/],
])('the rate limit finds %s', { timeout: 60_000 }, async (_, source, says) => {
  expect((await firstFailure('limiter', js(source)))?.says).toMatch(says);
});

const CHARGE = "await node.rpc('bank', { type: 'charge', order, amount })";
const KEEP = "await ask({ type: 'write', key: order, value: receipt });";

it.each([
  [
    'a retry of the charge',
    changed('payment', CHARGE, `${CHARGE}.catch(() => ${CHARGE.slice(6)})`),
    /charged order \d+ twice/,
  ],
  [
    'a receipt that is not stored',
    changed('payment', KEEP, ''),
    /responds to “pay” for order \d+ with error 11/,
  ],
  [
    'a charge after a claim that timed out',
    changed('payment', 'if (error.code !== 22) throw error;', `if (error.code !== 22) return ${CHARGE};`),
    /charged order \d+ twice/,
  ],
  [
    'a late receipt that the store has not got',
    changed('payment', KEEP, KEEP.replace(';', '.catch(() => {});')),
    /responds to “pay” for order \d+ with error 11/,
  ],
  [
    'a late “not done” after the charge',
    changed('payment', KEEP, KEEP.replace(';', '.catch(() => Promise.reject(node.error(14)));')),
    /every attempt got an error/,
  ],
  ['an invented receipt', "node.on('pay', () => ({ receipt: 'r1' }));", /the bank has not charged it/],
  [
    'a retry without the receipt',
    changed('payment', '{ receipt: value }', '{}'),
    /gave nothing as the receipt/,
  ],
  [
    'another amount',
    changed('payment', "'charge', order, amount", "'charge', order, amount: 1"),
    /was asked for 1\./,
  ],
  [
    '“not done” after the charge',
    changed('payment', 'return { receipt };', 'throw node.error(11);'),
    /every attempt got an error/,
  ],
])('the payment finds %s', { timeout: 60_000 }, async (_, source, says) => {
  expect((await firstFailure('payment', js(source)))?.says).toMatch(says);
});

it.each([
  [
    'limiter',
    'one number, the time at which the bucket is full',
    inStore('Math.max(from, ms) - ms <= 800 ? Math.max(from, ms) + 200 : null'),
  ],
  [
    'payment',
    'a retry that waits for the first try',
    changed(
      'payment',
      "const { value } = await ask({ type: 'read', key: order });",
      `let value = 'running';
    for (let i = 0; i < 6 && value === 'running'; i++) ({ value } = await sleep(i && 100).then(() => ask({ type: 'read', key: order })));`,
    ),
  ],
])('%s passes with %s', { timeout: 60_000 }, async (id, _, source) => {
  expect((await checked(id, js(source), { seeds: 10 })).says).toMatch(/^No failure in 10 runs\./);
});
