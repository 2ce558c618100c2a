import { expect, it } from 'vitest';
import { measureLinks, type LinkRates } from './link-rates';

/** The last complete seconds. */
const windowAt = (sec: number, length = 1) => {
  const toUs = Math.max(length, Math.floor(sec)) * 1e6;
  return { fromUs: toUs - length * 1e6, toUs };
};

/** Watches one link from one time to another, forwards or backwards. */
function watch(
  sentAt: (sec: number) => number,
  [fromSec, toSec]: [number, number],
  known: LinkRates | null = null,
  stepSec = 0.125,
): LinkRates {
  const measure = (previous: LinkRates | null, sec: number) =>
    measureLinks(previous, sec * 1e6, Float64Array.of(sentAt(sec)), windowAt(sec));
  let rates = measure(known, fromSec);
  for (let i = 1; i <= Math.abs(toSec - fromSec) / stepSec; i++)
    rates = measure(rates, fromSec + Math.sign(toSec - fromSec) * i * stepSec);
  return rates;
}

const stopsAtTen = (sec: number) => 40 * Math.min(10, sec);

it('is that of the window, which only grows while it is incomplete', () => {
  const rates = [0, 0.5, 10, 10.5, 11, 14, 60].map((sec) => watch(stopsAtTen, [0, sec]).rates[0]);
  expect(rates).toEqual([0, 20, 40, 40, 0, 0, 0]);
});

it('reaches back to the start of the longest window', () => {
  const { rates } = measureLinks(
    watch(stopsAtTen, [0, 13.75]),
    13.9e6,
    Float64Array.of(400),
    windowAt(13.9, 5),
  );
  expect(rates[0]).toBe(16);
});

it.each([0.125, 1, 8])('keeps nothing of the future after a rewind in steps of %f s', (stepSec) => {
  expect(watch(stopsAtTen, [16, 8], watch(stopsAtTen, [0, 16]), stepSec).rates[0]).toBe(40);
});

it('stays as it is when somebody steps back by an event', () => {
  expect(watch(stopsAtTen, [11.997, 11.997], watch(stopsAtTen, [0, 12])).rates[0]).toBe(0);
});

it('shows nothing of a run with other links', () => {
  const { rates } = measureLinks(watch(stopsAtTen, [0, 3]), 4e6, Float64Array.of(800, 4), windowAt(4));
  expect([...rates]).toEqual([200, 1]);
});

it('keeps a bounded number of samples in slow motion', () => {
  expect(watch(stopsAtTen, [0, 20], null, 0.002).samples.length).toBeLessThanOrEqual(122);
});
