import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Mark } from '../../protocol/messages';
import { rangeOf, stepOf, thinMarks } from './slider-range';

const SECOND_US = 1_000_000;

describe('what the timeline shows', () => {
  it('is twenty seconds at first', () => {
    expect(rangeOf(0)).toBe(20 * SECOND_US);
    expect(rangeOf(19 * SECOND_US)).toBe(20 * SECOND_US);
  });

  it('is always a little more than has been run, and never mostly empty', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 20 * SECOND_US, max: 1e13 }), (headUs) => {
        expect(rangeOf(headUs)).toBeGreaterThanOrEqual(headUs * 1.02);
        expect(rangeOf(headUs)).toBeLessThan(headUs * 1.02 * 1.5);
      }),
    );
  });

  it('grows in steps, so that nothing crawls while the run goes on', () => {
    const ranges = Array.from({ length: 600 }, (_, i) => rangeOf(i * 100_000));
    expect(new Set(ranges).size).toBe(4);
    expect(ranges).toEqual([...ranges].sort((a, b) => a - b));
  });
});

describe('a step of the arrow keys', () => {
  it('is a two-hundredth of the timeline, and at least ten milliseconds', () => {
    expect(stepOf(20 * SECOND_US)).toBe(100_000);
    expect(stepOf(30_000_001)).toBe(150_000);
    expect(stepOf(100)).toBe(10_000);
  });
});

describe('marks', () => {
  const mark = (atUs: number, kind: Mark['kind']): Mark => ({
    atUs,
    kind,
    event: atUs,
    node: 's1',
    text: kind,
  });
  const RANGE_US = 24 * SECOND_US;
  /** Marks that are a hundredth of a second apart on a timeline of 24 s have the same position. */
  const kinds = (...list: Mark['kind'][]) =>
    thinMarks(
      list.map((kind, i) => mark(SECOND_US + i * 10_000, kind)),
      RANGE_US,
    ).map(({ kind }) => kind);

  it('that can be told apart all stay', () => {
    const marks = [mark(0, 'mode'), mark(100_001, 'mode'), mark(200_002, 'life')];
    expect(thinMarks(marks, RANGE_US)).toEqual(marks);
  });

  it('at one place become one, the gravest', () => {
    expect(kinds('mode', 'life', 'mode')).toEqual(['life']);
    expect(kinds('mode', 'broken', 'life')).toEqual(['broken']);
    expect(kinds('life', 'life')).toEqual(['life']);
  });

  it('stay at the moment of the one that is kept', () => {
    expect(thinMarks([mark(0, 'mode'), mark(90_000, 'life')], RANGE_US)).toEqual([mark(90_000, 'life')]);
    expect(thinMarks([mark(0, 'mode'), mark(90_000, 'mode')], RANGE_US)).toEqual([mark(0, 'mode')]);
  });

  it('of notes are not drawn', () => {
    expect(kinds('note')).toEqual([]);
  });
});
