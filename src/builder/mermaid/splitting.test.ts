import { expect, it } from 'vitest';
import type { Link } from './arrows';
import { percentOf } from './splitting';

it.each([
  ['10%', 10],
  ['canary,10%', 10],
  ['v2 - 99,9 %', 99.9],
  ['canary-0.125%', 0.125],
  ['.5%', 0.5],
  ['1,2,5%', NaN],
  ['10-20%', NaN],
  ['1e1%', NaN],
  ['most', NaN],
])('an arrow with the text %j has the share %d', (text, percent) => {
  expect(percentOf({ arrow: { text } } as Link)).toBe(percent);
});
