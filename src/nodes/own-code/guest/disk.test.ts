/** What a node reads from its disk is what it wrote. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { samples } from '../../../kernel/testing/effort';
import { tried } from '../testing/programs';

/** Source text that tells apart all that JSON would confuse, such as a date and its string, or a hole and `undefined`. */
const DESCRIBE = `const describe = (value) =>
  value instanceof Date ? 'Date ' + value.getTime()
  : typeof value === 'object' && value !== null
    ? (Array.isArray(value) ? 'list ' + value.length : 'object') +
      '(' + Object.entries(value).map(([key, one]) => JSON.stringify(key) + describe(one)) + ')'
  : typeof value + JSON.stringify(String(value));`;

/** Prints the values that come back changed: at once, and after a crash. @param values JavaScript expressions */
function outcomeOf(values: readonly string[]): { says: string; printed: string[] } {
  const code = `${DESCRIBE}
    const values = [${values.join(',\n')}];
    if (!node.disk.get('isWritten')) values.forEach((value, key) => node.disk.set(key, value));
    node.disk.set('isWritten', true);
    console.log('changed:', values.map(describe).filter((text, key) => text !== describe(node.disk.get(key))));`;
  const { says, printed } = tried(code, ['1s..2s crash n1']);
  return { says, printed };
}

const UNCHANGED = { says: '', printed: ['changed: []', 'changed: []'] };

const texts = fc
  .oneof(
    fc.constantFrom(
      '',
      '$js',
      'ms',
      'Date',
      'NaN',
      'undefined',
      'null',
      '__proto__',
      'toJSON',
      '0',
      '\t\n\0\ud800',
    ),
    fc.string({ unit: 'binary', maxLength: 3 }),
  )
  .map((text) => JSON.stringify(text));

const { value: values } = fc.letrec<{ value: string }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.oneof(
      fc.date({ noInvalidDate: false }).map((date) => `new Date(${date.getTime()})`),
      fc.constantFrom('new Date(NaN)', 'NaN', 'Infinity', '-Infinity', 'null', 'true'),
      fc.double().map(String),
      texts,
    ),
    fc
      .array(fc.oneof(tie('value'), fc.constant('undefined')), { maxLength: 3 })
      .map((all) => `[${all.join()}]`),
    fc
      .array(fc.tuple(texts, tie('value')), { maxLength: 3 })
      .map((fields) => `({ ${fields.map(([key, value]) => `[${key}]: ${value}`).join()} })`),
  ),
}));

it('keeps any nesting of dates, numbers, texts, lists and objects, also through a crash', async () => {
  await fc.assert(
    fc.property(fc.array(values, { minLength: 1, maxLength: 40, size: 'max' }), (all) => {
      expect(outcomeOf(all)).toEqual(UNCHANGED);
    }),
    { seed: 1, numRuns: samples(200) },
  );
}, 120_000);

it.each([
  'new Date(5)',
  '[new Date(NaN), Infinity, new Date(5)]',
  '[1, undefined]',
  '({ $js: "Date", ms: "5" })',
  '({ $js: [NaN] })',
  '({ toJSON: 1, limit: Infinity })',
])('keeps %s', (value) => {
  expect(outcomeOf([value])).toEqual(UNCHANGED);
});

it.each([
  ['new Map([[1, new Date(5)]])', 'The value is a Map'],
  ['({ at: new Date(5), all: new Set([new Date(5)]) })', 'The field all is a Set'],
  ['[new Date(5), 1n]', 'BigInt'],
])('refuses %s', (value, cause) => {
  expect(tried(`node.disk.set('k', ${value})`).says).toContain(cause);
});
