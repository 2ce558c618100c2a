import { expect, it } from 'vitest';
import { sayNow, stateOf } from './words';

it.each([
  ['closed', 'closed', '2 of the last 20 failed'],
  ['open', 'open', 'for 1.5 s now'],
  ['halfOpen', 'halfOpen', '3 on trial, 2 failed'],
  ['forcedOpen', 'open', 'held open by you'],
  ['disabled', 'closed', 'disabled by you'],
] as const)('a breaker that is %s lights %s and says “%s”', (mode, state, words) => {
  expect(stateOf(mode)).toBe(state);
  expect(sayNow({ mode, sinceUs: 1e6, calls: 20, failed: 2, permitsUsed: 3 }, 2.5e6)).toBe(words);
});
