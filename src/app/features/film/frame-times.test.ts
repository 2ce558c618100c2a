import { expect, it } from 'vitest';
import { frameTimesOf } from './frame-times';

it('has twenty pictures in a second of the film, and both ends of the stretch', () => {
  expect(frameTimesOf({ fromSec: 1, toSec: 1.2, speed: 2 }, 10)).toEqual({
    ok: true,
    value: [1e6, 1.1e6, 1.2e6],
  });
});

it.each([
  [NaN, 2, 1, '“From”'],
  [2, 2, 1, 'after “From”'],
  [0, 11, 1, 'at most 10'],
  [0, 2, 0, '“Speed”'],
  [0, 10, 0.1, 'at most 60 s'],
])('refuses %d to %d s at speed %d', (fromSec, toSec, speed, says) => {
  const times = frameTimesOf({ fromSec, toSec, speed }, 10);
  expect(times.ok || times.problem).toContain(says);
});

it('follows the pace of a lesson step, and holds its outcome', () => {
  const pace = [
    { fromUs: 1e6, toUs: 1.002e6, ms: 100, tells: 'step' },
    { fromUs: 1.002e6, toUs: 2.002e6, ms: 100, tells: 'count' },
  ] as const;
  const range = { fromSec: 0.9, toSec: 2.002, speed: 1, pace, outcomeMs: 100 };
  expect(frameTimesOf(range, 10)).toEqual({
    ok: true,
    value: [0.9e6, 0.95e6, 1e6, 1.001e6, 1.002e6, 1.502e6, 2.002e6, 2.002e6, 2.002e6],
  });
  expect(frameTimesOf({ ...range, fromSec: 1.001, toSec: 1.502 }, 10)).toEqual({
    ok: true,
    value: [1.001e6, 1.002e6, 1.502e6],
  });
});
