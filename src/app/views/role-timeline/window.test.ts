import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  axisTicks,
  fittedRange,
  initialWidthUs,
  panRange,
  tickText,
  ticksIn,
  windowOf,
  zoomRange,
} from './window';

describe('the window', () => {
  it('keeps the playhead in sight while it is followed, and does not crawl', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 5_000, max: 60_000_000 }), fc.nat(600_000_000), (widthUs, us) => {
        const { fromUs, toUs } = windowOf({ widthUs, fromUs: null }, us);
        expect(fromUs).toBeGreaterThanOrEqual(0);
        expect(us).toBeGreaterThanOrEqual(fromUs);
        expect(us).toBeLessThan(toUs);
      }),
    );
    const follow = { widthUs: 8_000, fromUs: null };
    expect(windowOf(follow, 7_300).fromUs).toBe(windowOf(follow, 8_100).fromUs);
  });

  it('fits the whole run, which fills most of it', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1_000_000, max: 600_000_000 }), (headUs) => {
        const { fromUs, toUs } = windowOf(fittedRange(headUs, 0.2), headUs);
        expect(fromUs).toBe(0);
        expect(headUs / toUs).toBeGreaterThan(0.7);
        expect(headUs).toBeLessThan(toUs);
      }),
    );
  });

  it('zooms about a time, which stays where it is', () => {
    const chosen = { widthUs: 100_000, fromUs: 400_000 };
    const near = zoomRange(chosen, 0, 2, 0.25);
    expect(near).toEqual({ widthUs: 50_000, fromUs: 412_500 });
    expect(zoomRange(near, 0, 0.5, 0.25)).toEqual(chosen);
    expect(zoomRange({ widthUs: 5_000, fromUs: null }, 0, 10, 0.5)).toEqual({ widthUs: 5_000, fromUs: null });
  });

  it('stays where it was moved to, not before the start', () => {
    expect(panRange({ widthUs: 1_000, fromUs: null }, 0, 0.5)).toEqual({ widthUs: 1_000, fromUs: 500 });
    expect(panRange({ widthUs: 1_000, fromUs: 200 }, 0, -0.5)).toEqual({ widthUs: 1_000, fromUs: 0 });
  });

  it('begins as wide as a while of the run at its pace', () => {
    expect(initialWidthUs(1)).toBe(20_000_000);
    expect(initialWidthUs(0.05)).toBe(1_000_000);
  });
});

describe('the axis', () => {
  it('has round times', () => {
    expect(ticksIn({ fromUs: 0, toUs: 1_000_000 }, 5)).toEqual([
      0, 200_000, 400_000, 600_000, 800_000, 1_000_000,
    ]);
    expect(ticksIn({ fromUs: 1_234, toUs: 6_234 }, 5)).toEqual([2_000, 3_000, 4_000, 5_000, 6_000]);
  });

  it('leaves out a time whose text would be cut off at the right edge', () => {
    // 60 px a second. "18.0 s" needs 5 + 6 × 7.2 = 48.2 px.
    const texts = (toUs: number) => axisTicks({ fromUs: toUs - 5e6, toUs }, 300).map(({ text }) => text);
    expect(texts(18_800_000)).toEqual(['14.0 s', '16.0 s']);
    expect(texts(18_810_000)).toEqual(['14.0 s', '16.0 s', '18.0 s']);
  });

  it('has times that differ from their neighbours', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 5_000, max: 100_000_000 }), fc.nat(1e8), (width, fromUs) => {
        const window = { fromUs, toUs: fromUs + width };
        const texts = ticksIn(window, 6).map((us) => tickText(us, window));
        expect(new Set(texts).size).toBe(texts.length);
      }),
    );
  });
});
