import { expect, it } from 'vitest';
import { measureLinks, type LinkRates } from './link-rates';

/** The traffic after some frames of 50 ms, with ten messages per second on the first link and none on the second. */
function watched(fromUs: number, toUs: number, known: LinkRates | null = null): LinkRates {
  let rates = known ?? measureLinks(null, fromUs, Float64Array.of(fromUs / 1e5, 0));
  for (let us = fromUs; us <= toUs; us += 50_000)
    rates = measureLinks(rates, us, Float64Array.of(us / 1e5, 0));
  return rates;
}

it('follows what links carry', () => {
  const steady = watched(0, 10e6);
  expect(steady.rates[0]).toBeCloseTo(10, 1);
  expect(steady.rates[1]).toBe(0);
  const silent = measureLinks(steady, 20e6, steady.sent);
  expect(silent.rates[0]).toBeLessThan(0.1);
});

it('shows nothing of another run, and after a jump back the mean until there', () => {
  const later = watched(0, 10e6);
  expect([...measureLinks(later, 0, Float64Array.of(0, 0)).rates]).toEqual([0, 0]);
  expect([...measureLinks(later, 4e6, Float64Array.of(8, 4)).rates]).toEqual([2, 1]);
  expect([...measureLinks(later, 4e6, Float64Array.of(8)).rates]).toEqual([2]);
});

it('stays as it is when somebody steps back by an event', () => {
  const later = watched(0, 10e6);
  const back = measureLinks(later, later.us - 3_000, later.sent);
  expect(back.rates).toEqual(later.rates);
});
