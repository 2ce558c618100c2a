// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { samples } from '../../kernel/testing/effort';
import { readList, type ItemReader } from './list';
import { readAmount } from './number';
import { parseValue } from './read-input';

const SAMPLE = { seed: 1, numRuns: samples(4_000) };

function readerOf(unit: string, allows: ItemReader['allows'] = () => true, max?: number): ItemReader {
  const read: ItemReader['read'] = (word) => {
    const { value } = readAmount(word, { unit, max }, '.');
    return Number.isNaN(value) ? { ok: false, problem: `${word} is no number.` } : { ok: true, value };
  };
  return { name: 'a.b', read, allows };
}

const TIME = readerOf('ms');
const SHARE = readerOf('', (value) => Number(value) <= 1, 1);
const COUNT = readerOf('', Number.isInteger);
const WORD: ItemReader = { ...TIME, read: (word) => ({ ok: true, value: parseValue(word) }) };

/** The values, or the sentence that refuses them. */
function outcomeOf(list: string | string[], reader = TIME): unknown {
  const read = readList(reader, list);
  return read.ok ? read.value.values : read.problem;
}

it.each([
  ['roundRobin,powerOfTwo', WORD, ['roundRobin', 'powerOfTwo']],
  ['true,false', WORD, [true, false]],
  ['5', TIME, [5]],
  ['1,2,5', TIME, [1, 2, 5]],
  ['100,200,300', TIME, [100, 200, 300]],
  ['8,4,2', TIME, [8, 4, 2]],
  ['4,2,8', COUNT, [4, 2, 8]],
  ['5, 1, 3', TIME, [5, 1, 3]],
  ['0,5;1,5', TIME, [0.5, 1.5]],
  ['1,5s;2,5s', TIME, [1500, 2500]],
  ['0,100,500,1s', TIME, [0, 100, 500, 1000]],
  ['10,20,50ms', TIME, [10, 20, 50]],
  ['60%,0.1', SHARE, [0.6, 0.1]],
  ['1,10,100,1k', COUNT, [1, 10, 100, 1000]],
  ['1e3, 2e3', TIME, [1000, 2000]],
  ['2..6', TIME, [2, 3, 4, 5, 6]],
  ['2ms .. 4ms', TIME, [2, 3, 4]],
  ['2..7:2', TIME, [2, 4, 6]],
  ['-1..1', TIME, [-1, 0, 1]],
  ['7..7', TIME, [7]],
  ['0..0.5:0.1', SHARE, [0, 0.1, 0.2, 0.3, 0.4, 0.5]],
  ['0..10%:5%', SHARE, [0, 0.05, 0.1]],
  ['1s..2s:500', TIME, [1000, 1500, 2000]],
  ['1..3,10,20..40:10', TIME, [1, 2, 3, 10, 20, 30, 40]],
])('%s is read', (text, reader, values) => {
  expect(outcomeOf(text, reader)).toEqual(values);
});

it.each([
  ['', /^a\.b is given an empty value\.$/],
  ['1,,2', /empty value/],
  ['1;2;', /empty value/],
  ['1; 2; 1', /^a\.b is given the value 1 twice\.$/],
  ['1s,1000ms', /the value 1000 twice/],
  ['1..3,2..4', /the value 2 twice/],
  ['1,500,2,500', /the value 500 twice\. Put semicolons between the values/],
  ['1,5,2,5', /the value 5 twice\. Put semicolons/],
  ['1,500,2,600', /a comma could be part of a number\. Put semicolons/],
  ['0,5s,1s', /Put semicolons/],
  ['0,1, 2,5', /Put semicolons/],
  ['0..10:2,5', /Put semicolons/],
  ['500,1,000', /commas separate the values, so write 1000 for 1,000/],
  ['100 200 300', /put commas between the values/],
  ['1,2,5s', /2 could mean 2s, so give each number its unit/],
  ['1s;2;5', /2 could mean 2s/],
  ['1..5s', /1 could mean 1s/],
  ['1s..3s:1', /1 could mean 1s/],
  ['1s..3s', /needs a step/],
  ['0..0.5', /^The range 0\.\.0\.5 of a\.b needs a step/],
  ['6..2', /^The range 6\.\.2 of a\.b is empty/],
  ['1..9:0', /its step is 0/],
  ['1..9:10', /a step that is longer than the range/],
  ['1..9:-1', /a range looks like/],
  ['1..', /^a\.b cannot take "1\.\."/],
  ['.1...5:.1', /a range looks like/],
  ['1..2..3', /a range looks like/],
  ['1..9:2:3', /a range looks like/],
  ['1..x', /x is no number/],
  ['1..1000000000', /more than 10000 values/],
  ['1..9000,10001..19000', /more than 10000 values/],
])('%s is refused', (text, sentence) => {
  expect(outcomeOf(text)).toMatch(sentence);
});

describe('any list of times', () => {
  /** A time in tenths of a millisecond, and its text with a unit. */
  const time = fc.tuple(fc.integer({ min: 1, max: 9999 }), fc.boolean()).map(([tenths, isInSeconds]) => ({
    ms: isInSeconds ? tenths * 100 : tenths / 10,
    text: `${tenths / 10}${isInSeconds ? 's' : ' ms'}`,
  }));
  const times = fc.uniqueArray(time, { minLength: 2, maxLength: 6, selector: ({ ms }) => ms });
  const styles = fc.constantFrom([',', '.'], [', ', '.'], [';', '.'], [';', ','], [' ; ', ',']);
  const written = (texts: string[], [separator, decimal]: readonly string[]): string =>
    texts.map((text) => text.replace('.', decimal)).join(separator);

  it('keeps its values and their order, as a text and as items', async () => {
    await fc.assert(
      fc.property(times, styles, (all, style) => {
        const texts = all.map(({ text }) => text);
        const values = all.map(({ ms }) => ms);
        expect([outcomeOf(written(texts, style)), outcomeOf(texts)]).toEqual([values, values]);
      }),
      SAMPLE,
    );
  });

  it('is refused with a repeated value, or with junk at any place', async () => {
    const junk = fc.constantFrom('z', '?', '#', ';;', '...', ':', '=');
    await fc.assert(
      fc.property(times, styles, junk, fc.nat(), (all, style, inserted, place) => {
        const texts = all.map(({ text }) => text);
        const text = written(texts, style);
        const at = place % (text.length + 1);
        expect(outcomeOf(text.slice(0, at) + inserted + text.slice(at))).toBeTypeOf('string');
        expect(outcomeOf(written([...texts, `${all[place % all.length].ms}ms`], style))).toMatch(/twice/);
      }),
      SAMPLE,
    );
  });
});

it('bare numbers are read as they are, if they are sorted or their separator is clear', async () => {
  const numbers = fc.uniqueArray(fc.oneof(fc.nat(12), fc.nat(3000)), { minLength: 1, maxLength: 6 });
  await fc.assert(
    fc.property(numbers, (values) => {
      const rising = values.toSorted((a, b) => a - b);
      expect(outcomeOf(rising.join(','))).toEqual(rising);
      expect(outcomeOf(rising.toReversed().join(','))).toEqual(rising.toReversed());
      for (const separator of [';', ', ']) expect(outcomeOf(values.join(separator))).toEqual(values);
    }),
    SAMPLE,
  );
});

it('a comma both within and between values is refused, unless the pieces are a sorted list themselves', async () => {
  const thousands = fc.integer({ min: 1000, max: 20_000 }).map((value) => value.toLocaleString('en'));
  const decimals = fc.integer({ min: 1, max: 999 }).map((value) => (value / 100).toLocaleString('de'));
  const lists = fc.oneof(
    ...[thousands, decimals].map((one) => fc.array(one, { minLength: 2, maxLength: 4 })),
  );
  await fc.assert(
    fc.property(lists, fc.constantFrom(',', ', '), (texts, separator) => {
      const pieces = texts.join(',').split(',').map(Number);
      const sorted = [...new Set(pieces)].sort((a, b) => a - b);
      const isPlainList =
        separator === ',' && [sorted.join(), sorted.toReversed().join()].includes(texts.join());
      fc.pre(!isPlainList && pieces.length > texts.length);
      expect(outcomeOf(texts.join(separator))).toBeTypeOf('string');
    }),
    SAMPLE,
  );
});

it('a range has both its ends, whatever its decimals', async () => {
  const hundredths = fc.record({
    from: fc.integer({ min: -500, max: 500 }),
    step: fc.integer({ min: 1, max: 99 }),
    steps: fc.nat(60),
  });
  await fc.assert(
    fc.property(hundredths, ({ from, step, steps }) => {
      const text = `${from / 100}..${(from + steps * step) / 100}:${step / 100}`;
      expect(outcomeOf(text)).toEqual(Array.from({ length: steps + 1 }, (_, i) => (from + i * step) / 100));
    }),
    SAMPLE,
  );
});
