// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { choice, onOff, real } from '../../kernel/shared/params';
import { nodeKinds } from '../../nodes/index';
import { readingOf, typedNumber, typedValue } from './typed';

const words = { title: '', help: '' };
const amount = (unit: string, max = 1e9) => real({ ...words, unit, min: 0, max, default: 0 });

describe('a typed number', () => {
  it.each([
    [' 7 ', 7],
    ['1,5', 1.5],
    ['.5', 0.5],
    ['5.', 5],
    ['0,125', 0.125],
    ['0.125', 0.125],
    ['1 000', 1000],
    ['1\u202F000', 1000],
    ["1'000.5", 1000.5],
    ['1_000', 1000],
    ['1,000,000', 1e6],
    ['1.000.000', 1e6],
    ['1.234,5', 1234.5],
    ['1,234.5', 1234.5],
    ['1234,567', 1234.567],
    ['−2', -2],
    ['1e3', 1000],
    ['1.1k', 1100],
    ['50M', 5e7],
  ])('%j is %d in every language', (text, value) => {
    expect([typedNumber(text, '.'), typedNumber(text, ',')]).toEqual([value, value]);
  });

  it.each(['', '.', 'k', '-', 'many', '1 5', '1,2,3', '1,000,5', '1..2', '1e999', 'NaN', 'Infinity'])(
    '%j is none',
    (text) => {
      expect(typedNumber(text)).toBeNaN();
    },
  );

  it('with two readings follows the language, and a sentence says how it was read', () => {
    expect([typedNumber('1.000', '.'), typedNumber('1.000', ',')]).toEqual([1, 1000]);
    expect([typedNumber('1,000', '.'), typedNumber('1,000', ',')]).toEqual([1000, 1]);
    expect(readingOf('1.000', 1)).toBe('1.000 was read as 1.');
    expect(readingOf('1.125', 1125)).toBe('1.125 was read as 1125.');
    expect([readingOf('1.125', 1.125), readingOf('1,5', 1.5), readingOf('0.500', 0.5)]).toEqual([
      null,
      null,
      null,
    ]);
  });

  it.each([
    ['en', '.'],
    ['de', ','],
    ['fr', ','],
    ['de-CH', '.'],
  ] as const)('is read as %s writes it', async (language, decimal) => {
    await fc.assert(
      fc.property(fc.integer({ min: -1e10, max: 1e10 }), (thousandths) => {
        const value = thousandths / 1000;
        expect(typedNumber(value.toLocaleString(language), decimal)).toBe(value);
      }),
      { seed: 1 },
    );
  });
});

describe('a typed value', () => {
  it.each([
    ['10 /s', amount('/s'), 10],
    ['10 per second', amount('/s'), 10],
    ['10 req/s', amount('/s'), 10],
    ['10rps', amount('requests/s'), 10],
    ['10ms', amount('ms'), 10],
    ['1,5 s', amount('ms'), 1500],
    ['1m30s', amount('s'), 90],
    ['2m', amount('ms'), 120_000],
    ['500ms', amount('s'), 0.5],
    ['50%', amount('', 1), 0.5],
    ['0,7 %', amount('', 1), 0.007],
    ['99.9%', amount('%', 100), 99.9],
    ['10x', amount('×'), 10],
    ['×10', amount('×'), 10],
    ['1 request', amount('requests'), 1],
    ['2k', amount('keys'), 2000],
    ['50%', amount('ms'), '50%'],
    ['10ms', amount('/s'), '10ms'],
    ['10 /min', amount('/s'), '10 /min'],
    ['ten', amount(''), 'ten'],
  ])('%j', (text, spec, value) => {
    expect(typedValue(spec, text)).toBe(value);
  });

  it('of a switch or a choice may have any case', () => {
    const on = onOff({ ...words, default: true });
    expect(['True', 'on', ' YES', 'Off', '0', 'maybe'].map((text) => typedValue(on, text))).toEqual([
      true,
      true,
      true,
      false,
      false,
      'maybe',
    ]);
    const options = [{ value: 'lifo', title: 'Newest first', help: '' }];
    const order = choice({ ...words, options, default: 'lifo' });
    expect(['LIFO', 'newest-first', 'best'].map((text) => typedValue(order, text))).toEqual([
      'lifo',
      'lifo',
      'best',
    ]);
  });

  it('is understood as the page shows it, for every parameter of every kind', () => {
    for (const spec of [...nodeKinds.values()].flatMap(({ params }) => Object.values(params))) {
      if (spec.type === 'number')
        expect(typedValue(spec, `${spec.max} ${spec.unit}`), spec.title).toBe(spec.max);
      if (spec.type !== 'choice') continue;
      for (const { value } of spec.options) expect(typedValue(spec, value.toUpperCase())).toBe(value);
    }
  });
});
