// @quick
/** How opossum counts: calls at their start, in a window that outlasts the open state. */
import { describe, expect, it } from 'vitest';
import { BREAKER_PRESETS, changeSettings, createBreaker, endMode, reset, viewBreaker } from './index';
import type { Breaker, BreakerSettings } from './index';
import { admitted, end, ends } from './testing/drive';

const S = 1_000_000;
const opossum = { ...BREAKER_PRESETS.opossum, openTimeUs: 5 * S };

describe('calls that count at their start', () => {
  it('[CB21] lower the rate while they wait', () => {
    const breaker = createBreaker(opossum, 0);
    admitted(breaker, 10, 0);
    ends(breaker, 'FFFFF', S);
    expect(viewBreaker(breaker)).toMatchObject({ mode: 'closed', calls: 10, failed: 5 });
    ends(breaker, 'F', S);
    expect(breaker.mode).toBe('open');
  });

  it('[CB21] give a rate of 1 when they fail after their start has left the window', () => {
    const breaker = createBreaker(opossum, 0);
    admitted(breaker, 10, 0);
    ends(breaker, 'F', 10 * S);
    expect(viewBreaker(breaker)).toMatchObject({ mode: 'open', calls: 1, failureRatio: 1 });
  });
});

describe('a kept window', () => {
  /** One call fails, seven are refused, and the trial call is under way. */
  function inTrial(settings: BreakerSettings): Breaker {
    const breaker = createBreaker(settings, 0);
    admitted(breaker, 1, 0);
    end(breaker, true);
    expect(admitted(breaker, 7, S)).toBe(0);
    expect(viewBreaker(breaker)).toMatchObject({ mode: 'open', calls: 1 });
    endMode(breaker, 5 * S);
    expect(admitted(breaker, 1, 5 * S)).toBe(1);
    return breaker;
  }

  it.each([
    { countAtStart: true, keepWindow: true, calls: 9, failed: 1 },
    { countAtStart: false, keepWindow: true, calls: 2, failed: 1 },
    { countAtStart: true, keepWindow: false, calls: 0, failed: 0 },
  ])('[CB22] closes with $calls calls', ({ calls, failed, ...rules }) => {
    const breaker = inTrial({ ...opossum, ...rules });
    end(breaker, false, 5 * S);
    expect(viewBreaker(breaker)).toMatchObject({ mode: 'closed', calls, failed });
  });

  it('[CB3] [CB18] [CB22] is dropped by a reset, and by a window of another shape', () => {
    const [byHand, reshaped] = [inTrial(opossum), inTrial(opossum)];
    reset(byHand, 5 * S);
    changeSettings(reshaped, { ...opossum, windowBuckets: 5 }, 5 * S);
    end(reshaped, false, 5 * S);
    for (const breaker of [byHand, reshaped])
      expect(viewBreaker(breaker)).toMatchObject({ mode: 'closed', calls: 0 });
  });
});
