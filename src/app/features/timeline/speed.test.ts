import { describe, expect, it } from 'vitest';
import { nextSpeed, SPEEDS, describePace, describeSpeed } from './speed';

describe('the stops of the speed', () => {
  it('go up one by one from the slowest to the fastest, and down again', () => {
    const up = [0.001];
    while (nextSpeed(up.at(-1) ?? 0, true) !== up.at(-1)) up.push(nextSpeed(up.at(-1) ?? 0, true));
    expect(up).toEqual([...SPEEDS]);
    const down = [1000];
    while (nextSpeed(down.at(-1) ?? 0, false) !== down.at(-1)) down.push(nextSpeed(down.at(-1) ?? 0, false));
    expect(down).toEqual([...SPEEDS].reverse());
  });

  it('are found from between two of them', () => {
    expect(nextSpeed(3, true)).toBe(5);
    expect(nextSpeed(3, false)).toBe(2);
    expect(nextSpeed(0.07, false)).toBe(0.05);
  });

  it('are not mistaken for the next one by a rounding error', () => {
    expect(nextSpeed(0.1 + 0.2 - 0.2, true)).toBe(0.25);
    expect(nextSpeed(0.9999999, true)).toBe(2);
    expect(nextSpeed(1.0000001, false)).toBe(0.5);
  });

  it('end: there the speed stays as it is', () => {
    expect(nextSpeed(1000, true)).toBe(1000);
    expect(nextSpeed(0.001, false)).toBe(0.001);
  });
});

it('compares a speed with real time', () => {
  expect([0.2, 0.99, 10].map(describeSpeed)).toEqual(['5× slower', 'real time', '10× faster']);
});

it('blames the device only while a run plays below a fixed speed', () => {
  const pace = { life: 'running', speed: 50, realSpeed: 10, adaptive: false } as const;
  expect(describePace(pace)).toBe('Your device lags: 10× instead of 50×');
  expect(describePace({ ...pace, realSpeed: 48 })).toBe('Speed: 50× faster');
  expect(describePace({ ...pace, life: 'paused' })).toBe('Speed: 50× faster');
  expect(describePace({ ...pace, adaptive: true })).toBe('Speed: 10× faster');
});
