// @quick
import { describe, expect, it } from 'vitest';
import { choice, onOff, real, type ParamSpec, type ParamValue } from '../../kernel/shared/params';
import { nodeKinds } from '../../nodes/index';
import { typedValue } from './typed';

const words = { title: '', help: '' };
const amount = (unit: string, max = 1e9) => real({ ...words, unit, min: 0, max, default: 0 });

function valueOf(spec: ParamSpec, text: string): ParamValue {
  const read = typedValue('It', spec, text);
  return read.ok ? read.value : read.problem;
}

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
    ['2k/s', amount('/s'), 2000],
    ['1.5k req/s', amount('/s'), 1500],
    ['1e3/s', amount('/s'), 1000],
    ['30 /min', amount('/s'), 0.5],
    ['50%', amount('ms', 9), 'It must be a number from 0 to 9 ms, not "50%": “%” is no unit for it.'],
    [
      '100ms/s',
      amount('/s', 9),
      'It must be a number from 0 to 9 /s, not "100ms/s": “ms/s” is no unit for it.',
    ],
    ['2kb/s', amount('/s', 9), 'It must be a number from 0 to 9 /s, not "2kb/s": “kb/s” is no unit for it.'],
    ['ten', amount('', 9), 'It must be a number from 0 to 9, not "ten".'],
  ])('%j', (text, spec, value) => {
    expect(valueOf(spec, text)).toBe(value);
  });

  it('of a switch or a choice may have any case', () => {
    const on = onOff({ ...words, default: true });
    expect(['True', 'on', ' YES', 'Off', '0', 'maybe'].map((text) => valueOf(on, text))).toEqual([
      true,
      true,
      true,
      false,
      false,
      'maybe',
    ]);
    const options = [{ value: 'lifo', title: 'Newest first', help: '' }];
    const order = choice({ ...words, options, default: 'lifo' });
    expect(['LIFO', 'newest-first', 'best'].map((text) => valueOf(order, text))).toEqual([
      'lifo',
      'lifo',
      'best',
    ]);
  });

  it('is understood as the page shows it, for every parameter of every kind', () => {
    for (const spec of [...nodeKinds.values()].flatMap(({ params }) => Object.values(params))) {
      if (spec.type === 'number')
        expect(valueOf(spec, `${spec.max} ${spec.unit}`), spec.title).toBe(spec.max);
      if (spec.type !== 'choice') continue;
      for (const { value } of spec.options) expect(valueOf(spec, value.toUpperCase())).toBe(value);
    }
  });
});
