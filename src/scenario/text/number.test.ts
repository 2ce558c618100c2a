// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatDuration } from '../../kernel/shared/time';
import { samples } from '../../kernel/testing/effort';
import { parseDurationUs, readAmount, readingOf, readInRange, readWhole, type DecimalSign } from './number';
import { MEASURES, numerals, spaces, spelt } from './testing/spellings';

const SAMPLE = { seed: 1, numRuns: samples(12_000) };
const plain = (text: string, decimal?: DecimalSign): number => readAmount(text, { unit: '' }, decimal).value;

describe('any spelling of a value', () => {
  it('is read as that value', async () => {
    await fc.assert(
      fc.property(spelt, ({ measure, text, decimal, value }) => {
        const error = Math.abs(readAmount(text, measure, decimal).value - value);
        // The reader rounds a converted value to 15 digits.
        expect(error).toBeLessThanOrEqual(1e-14 * Math.abs(value));
      }),
      SAMPLE,
    );
  });

  it('in the other language is read as that value too, or its reading is stated', async () => {
    await fc.assert(
      fc.property(numerals, ({ text, decimal, times, over }) => {
        const value = plain(text, decimal === '.' ? ',' : '.');
        const isAsMeant = value === Number(times) / Number(over);
        expect(isAsMeant || readingOf(text, value) !== null || String(value) === text).toBe(true);
      }),
      SAMPLE,
    );
  });

  it('with a unit of something else is refused with a cause', async () => {
    const wrong = fc
      .constantFrom(...MEASURES)
      .chain((measure) => fc.tuple(fc.constant(measure), fc.constantFrom(...measure.wrong)));
    await fc.assert(
      fc.property(numerals, spaces, wrong, ({ text, decimal }, gap, [measure, unit]) => {
        const { value, cause } = readAmount(text + gap + unit, measure, decimal);
        expect(value).toBeNaN();
        expect(cause).toMatch(/is no unit for it$|^write /);
      }),
      SAMPLE,
    );
  });

  it('with junk at any place is refused', async () => {
    const junk = fc.constantFrom(...'zj?#*~<=();:²½٣\u200b\0'.split(''), 'foo', '..', '0x0x', '+-', '/z');
    await fc.assert(
      fc.property(spelt, junk, fc.nat(), ({ measure, text, decimal }, inserted, place) => {
        const at = place % (text.length + 1);
        expect(readAmount(text.slice(0, at) + inserted + text.slice(at), measure, decimal).value).toBeNaN();
      }),
      SAMPLE,
    );
  });

  it('loses no digit: changing one changes the value', async () => {
    const piece = fc.constantFrom(...'112235007 .,e-kMs%x'.split(''), 'ms', 'min', '/s', 'req');
    const texts = fc
      .array(piece, { minLength: 1, maxLength: 6, size: 'max' })
      .map((pieces) => pieces.join(''));
    await fc.assert(
      fc.property(texts, fc.constantFrom(...MEASURES), (text, measure) => {
        const { value } = readAmount(text, measure, '.');
        if (Number.isNaN(value) || value === 0) return;
        for (const { index } of text.matchAll(/\d/g)) {
          const changed = `${text.slice(0, index)}4${text.slice(index + 1)}`;
          expect(readAmount(changed, measure, '.').value, changed).not.toBe(value);
        }
      }),
      SAMPLE,
    );
  });
});

describe('a number without a unit', () => {
  it.each([
    [' 7 ', 7],
    ['1,5', 1.5],
    ['.5', 0.5],
    ['5.', 5],
    ['0,125', 0.125],
    ['0.125', 0.125],
    ["1'000.5", 1000.5],
    ['1,000,000', 1e6],
    ['1.000.000', 1e6],
    ['1.234,5', 1234.5],
    ['1234,567', 1234.567],
    ['1.1k', 1100],
    ['0.30000000000000004', 0.1 + 0.2],
  ])('%j is %d in every language', (text, value) => {
    expect([plain(text, '.'), plain(text, ','), plain(text)]).toEqual([value, value, value]);
  });

  it.each([
    ...['', '.', 'k', '-', 'many', '1 5', '0 500', '1,2,3', '1,000,5', '1..2', '5-10', '1k5', '2k 3'],
    ...['1e', '1e999', '1e-999', '1e3e3', '0x10', 'NaN', 'Infinity'],
  ])('%j is none', (text) => {
    expect(plain(text, '.')).toBeNaN();
  });

  it('with two readings follows the language, and a sentence says how it was read', () => {
    expect([plain('1.000', '.'), plain('1.000', ',')]).toEqual([1, 1000]);
    expect([plain('1,000', '.'), plain('1,000', ',')]).toEqual([1000, 1]);
    expect(readAmount('1,500', { unit: '' })).toEqual({ value: NaN, cause: 'write 1500 or 1.500' });
    expect(readingOf('1.000', 1)).toBe('1.000 was read as 1.');
    expect(readingOf('x1,125', 1125)).toBe('x1,125 was read as 1125.');
    expect([readingOf('1.125', 1.125), readingOf('1,5', 1.5), readingOf('0.500', 0.5)]).toEqual([
      null,
      null,
      null,
    ]);
  });

  it('is a count only if it is whole in every reading', () => {
    expect(['7', '2k', '1,000', '1e3'].map(readWhole)).toEqual([7, 2000, 1000, 1000]);
    expect(['', '1.5', '1.000', '1e20', '7s'].map(readWhole)).toEqual([NaN, NaN, NaN, NaN, NaN]);
  });
});

it('a share in per cent is exactly its fraction', () => {
  for (let percent = 0; percent <= 100; percent++)
    expect(readAmount(`${percent}%`, { unit: '', max: 1 }).value).toBe(percent / 100);
});

it.each([
  ['2k', { min: 1, isWhole: true }, 2000],
  ['500ms', { min: 0, unit: 's' }, 0.5],
  ['1,5', { min: 1, isWhole: true }, 'Type a whole number of at least 1.'],
  ['2min', { min: 0, max: 60, unit: 's' }, 'Type a number from 0 to 60 s.'],
  ['5/s', { min: 0, max: 100, unit: '%' }, 'Type a number from 0 to 100 %: “/s” is no unit for it.'],
])('a field with %j and %j gives %j', (text, range, expected) => {
  const read = readInRange(text, range, '.');
  expect(read.ok ? read.value : read.problem).toBe(expected);
});

describe('a duration', () => {
  it.each([
    ['250us', 250],
    ['250µs', 250],
    [' 1.5s ', 1_500_000],
    ['+50ms', 50_000],
    ['-50ms', -50_000],
    ['2M', 120_000_000],
    ['10S', 10_000_000],
    ['.5s', 500_000],
    ['1,5s', 1_500_000],
    ['1.234s', 1_234_000],
    ['1e3ms', 1_000_000],
    ['1m30s', 90_000_000],
    ['1 h 2 minutes', 3_720_000_000],
    ['0s', 0],
    ['0.0004ms', 0],
    ['0.0006ms', 1],
    ['1.0015ms', 1002],
  ])('%j is %d µs', (text, us) => {
    expect(parseDurationUs(text)).toBe(us);
  });

  it.each(['', '5', '2k', 'ms', '5 days', '1,000ms', '1m30', '5s5s', '1s1m', '--5ms', '5ms -3us', 'NaNs'])(
    '%j is none',
    (text) => {
      expect(parseDurationUs(text)).toBeNull();
    },
  );

  it('is read as it is written, to three digits', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: -1e10, max: 1e10 }), (us) => {
        const again = parseDurationUs(formatDuration(us)) ?? NaN;
        expect(Math.abs(again - us)).toBeLessThanOrEqual(Math.max(0.5, Math.abs(us) * 0.005));
      }),
    );
  });
});
