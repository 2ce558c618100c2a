import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { clipsOf } from '../../../run/shared/log';
import { parseInput } from '../../../scenario/text/read-input';
import { groupClips } from '../../../drawing/charts/bands';
import { layoutClips, MAX_ROWS, type PlacedGroup } from './clip-layout';

function layout(texts: readonly string[], widthPx = 700): PlacedGroup[] {
  const inputs = texts.map((text, i) => {
    const parsed = parseInput(text, `i${i}`);
    if (!parsed.ok) throw new Error(parsed.problem);
    return parsed.value;
  });
  const groups = groupClips(clipsOf(inputs), { nodes: [], params: {} }, MAX_ROWS + 1);
  return layoutClips(groups, { widthPx, rangeUs: 30e6, headUs: 29e6 });
}

const rows = (...texts: string[]): number[] => layout(texts).map(({ row }) => row);

describe('clips', () => {
  it('that overlap are drawn in rows of their own, and then cover the oldest', () => {
    expect(rows('1s..9s crash s1', '2s..8s crash s2', '2500ms..12s crash s3')).toEqual([0, 1, 0]);
  });

  it('that follow one another share a row, also when one ends where the next begins', () => {
    expect(rows('1s..5s crash s1', '5s..9s crash s2', '10s crash s3', '15s restart s3')).toEqual([
      0, 0, 0, 0,
    ]);
  });

  it('take the first row that is free again', () => {
    expect(rows('1s..19s crash s1', '2s..6s crash s2', '7s..12s crash s3')).toEqual([0, 1, 1]);
  });

  it('that are still open keep their row to themselves', () => {
    expect(rows('1s crash s1', '29500ms crash s2')).toEqual([0, 1]);
  });

  it('have their label on their bar, however short, except at the end of the timeline', () => {
    const sides = (...texts: string[]) => layout(texts).map(({ place }) => place?.side);
    expect(sides('11s..12s crash s1')).toEqual(['inside']);
    expect(sides('11s..12s crash s1', '11900ms isolate s2')).toEqual(['inside', 'inside']);
    expect(sides('29s crash s1')).toEqual(['before']);
  });

  it('name only the fault where its targets would be cut off', () => {
    const labelAt = (sec: number): string =>
      layout([`${sec}s partition users,balances | store,service`])[0].label;
    expect(labelAt(1)).toContain('balances');
    expect(labelAt(24)).toBe('Partition');
  });

  it('of one pause are all named, and equal ones together', () => {
    const slow = ['a', 'b', 'c', 'd'].map((id) => `5s slow ${id} 5`);
    const placed = layout([...slow, '5000001us set a.breaker true']);
    expect(placed.map(({ label, place }) => place && label)).toEqual(['Slow 4 nodes ×5', 'Breaker on (a)']);
  });

  it('have labels that nothing covers, and the newest always have one', async () => {
    const ms = fc.oneof(fc.noBias(fc.nat(29_000)), fc.constantFrom(0, 9_000, 29_000));
    const action = fc.constantFrom(
      'crash #',
      'spike # 10 100ms',
      'spike # 3 6s',
      'add #',
      'set #.electionTimeout 305',
    );
    const input = fc
      .tuple(ms, action, fc.nat(4))
      .map(([at, text, n]) => `${at}ms ${text.replace('#', `s${n}`)}`);
    await fc.assert(
      fc.property(
        fc.array(input, { maxLength: 14, size: 'max' }),
        fc.integer({ min: 200, max: 1200 }),
        (texts, width) => {
          const placed = layout(texts, width);
          expect(placed.slice(-MAX_ROWS).filter(({ place }) => !place)).toEqual([]);
          for (const [i, { row, place }] of placed.entries()) {
            if (!place) continue;
            expect(place.left >= 0 && place.right <= width + 1).toBe(true);
            const above = placed.slice(i + 1).filter((other) => other.row === row);
            const boxes = above.flatMap((other) => (other.place ? [other.mark, other.place] : other.mark));
            expect(boxes.filter(({ left, right }) => left < place.right && place.left < right)).toEqual([]);
          }
        },
      ),
      { numRuns: 500 },
    );
  });
});
