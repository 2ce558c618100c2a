import { expect, it } from 'vitest';
import { isPointless, type Offer } from './outcome';

const offer = (euros: number, score: number, drawback?: string): Offer => ({
  candidate: { catch: drawback },
  score,
  euros,
});

it('offers a dearer fix only if it is clearly better, or avoids a drawback of the first', () => {
  const [zones, stale] = ['Calls between zones take longer.', 'A read can be stale.'];
  expect(isPointless(offer(485, 0.028, zones), offer(285, 0.029, zones))).toBe(true);
  expect(isPointless(offer(485, 0), offer(285, 0))).toBe(true);
  expect(isPointless(offer(485, 0.008, zones), offer(285, 0.029, zones))).toBe(false);
  expect(isPointless(offer(485, 0.029), offer(285, 0.029, stale))).toBe(false);
  expect(isPointless(offer(200, 0.05), offer(285, 0.029))).toBe(false);
});
