import { describe, expect, it } from 'vitest';
import { forecastRange, rangeAt, rangeBetween, zoomBy } from './ranges';
import type { Subject } from './subject';

const S = 1_000_000;
const range = (from: number, to: number) => ({ fromUs: from * S, toUs: to * S });

const FREE_PLAY: Subject = { figure: null, showsRoles: false, step: null };

function stepOf(pressSec: number, toldSec: number, endSec: number): Subject {
  const staged = { now: { atUs: pressSec * S }, toldUs: toldSec * S, endUs: endSec * S };
  const grid = { windowUs: S, originUs: pressSec * S, untilUs: endSec * S };
  return { ...FREE_PLAY, step: { staged, grid } as NonNullable<Subject['step']> };
}

describe('the range of the charts', () => {
  it('is the last 15 s in free play, up to the end of the window under way', () => {
    expect(rangeAt(FREE_PLAY, 0)).toEqual(range(0, 4));
    expect(rangeAt(FREE_PLAY, 10 * S)).toEqual(range(0, 10));
    expect(rangeAt(FREE_PLAY, 90.2 * S)).toEqual(range(76, 91));
  });

  it('stands still during a step, from at most 2 s before the press', () => {
    for (const sec of [12.5, 14.5, 20.5])
      expect(rangeAt(stepOf(14.5, 20.5, 22.5), sec * S)).toEqual(range(12.5, 20.5));
    expect(rangeAt(stepOf(14, 15, 22), 14.5 * S)).toEqual(range(13, 15));
  });

  it('always holds the playhead', () => {
    for (let us = 0; us < 30 * S; us += 130_000) {
      const { fromUs, toUs } = rangeAt(stepOf(14.5, 20.5, 22.5), us);
      expect([fromUs <= us, us <= toUs]).toEqual([true, true]);
    }
  });

  it('has 10 s of past and 20 s of forecast', () => {
    expect(forecastRange(18 * S)).toEqual(range(8, 38));
  });
});

describe('zoom', () => {
  it('takes a stretch drawn either way', () => {
    expect(rangeBetween(12 * S, 8 * S, 60 * S)).toEqual(range(8, 12));
  });

  it('is never narrower than a second nor outside the run', () => {
    expect(rangeBetween(5 * S, 5.1 * S, 60 * S)).toEqual({ fromUs: 4.55 * S, toUs: 5.55 * S });
    expect(rangeBetween(0, 0.2 * S, 60 * S)).toEqual(range(0, 1));
    expect(rangeBetween(59.9 * S, 60 * S, 60 * S)).toEqual(range(59, 60));
  });

  it('keeps the time it is about in its place', () => {
    expect(zoomBy(range(0, 40), 10 * S, 1 / 2, 100 * S)).toEqual(range(5, 25));
    expect(zoomBy(range(5, 25), 10 * S, 2, 100 * S)).toEqual(range(0, 40));
  });

  it('goes out to the whole run and no further', () => {
    expect(zoomBy(range(40, 100), 100 * S, 8, 100 * S)).toEqual(range(0, 100));
    expect(zoomBy(range(0, 20), 5 * S, 2, 3 * S)).toEqual(range(0, 20));
  });
});
