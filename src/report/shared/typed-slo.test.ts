import { expect, it } from 'vitest';
import { readTypedSlo } from './typed-slo';

const read = (successPercent: string, latencyMs: string, recoverySec = '', decimal: '.' | ',' = '.') =>
  readTypedSlo({ successPercent, latencyMs, recoverySec }, decimal);

it('reads values with and without units, in any language', () => {
  expect(read('99.9', '200')).toEqual({ slo: { successPercent: 99.9, latencyMs: 200 } });
  expect(read(' 99,95 % ', '1.5s', '2m')).toEqual({
    slo: { successPercent: 99.95, latencyMs: 1500, recoverySec: 120 },
  });
  for (const decimal of ['.', ','] as const)
    for (const percent of ['99.999', '99,999'])
      expect(read(percent, '1', '0', decimal)).toEqual({
        slo: { successPercent: 99.999, latencyMs: 1, recoverySec: 0 },
      });
});

it('refuses a bad value with its field, its range and what was typed', () => {
  expect(read('0.999', '200')).toEqual({
    field: 'successPercent',
    problem: 'The success rate must be a number from 50 to 100 %, such as 99.9, not "0.999".',
  });
  for (const bad of ['', '-1', 'fast', '1e9', 'NaN', '5 apples']) {
    expect(read(bad, '200')).toMatchObject({ field: 'successPercent' });
    expect(read('99', bad)).toMatchObject({ field: 'latencyMs' });
    if (bad !== '') expect(read('99', '200', bad)).toMatchObject({ field: 'recoverySec' });
  }
});
