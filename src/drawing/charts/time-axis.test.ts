import { expect, it } from 'vitest';
import { formatRangeEnd } from './time-axis';

it.each([
  [12.5, '12.5 s'],
  [999.99, '999.9 s'],
  [1000, '17 min'],
  [4075.5, '68 min'],
  [5999, '1.7 h'],
  [7200, '2 h'],
  [93_619.8, '26 h'],
])('a timeline of %d s ends with %s', (seconds, label) => {
  expect(formatRangeEnd(seconds * 1e6)).toBe(label);
});
