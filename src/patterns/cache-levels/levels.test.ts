// @quick
/** Rules of SPEC.md, and the hit ratios of two levels: GT C-4g. */
import { describe, expect, it } from 'vitest';
import { sampleZipf, zipfTable } from '../../kernel/random/distributions';
import { createStreams, streamOffset } from '../../kernel/random/random';
import {
  createLevel,
  deleteEntry,
  deleteAll,
  takeEntry,
  putEntry,
  getEntry,
  deleteIfOlder,
  resizeLevel,
  type Entry,
  type Level,
} from './index';

const never = (): number => 0;

function copy(version: number, bornAtUs = 0): Entry {
  return { $shared: true, value: version * 10, version, bornAtUs, leftAtUs: bornAtUs };
}

function levelOf(capacity: number, ttlUs = Infinity): Level {
  return createLevel({ policy: 'lru', capacity, ttlUs });
}

describe('a level', () => {
  it('[ML1] finds a copy until it is too old', () => {
    const level = levelOf(2, 100);
    putEntry(level, 1, copy(1), 0, never);
    expect(getEntry(level, 1, 99)).toEqual(copy(1));
    expect(getEntry(level, 1, 100)).toBeNull();
    expect(level.entries.size).toBe(0);
  });

  it('[ML2] counts the age of a copy from the origin', () => {
    const level = levelOf(2, 100);
    putEntry(level, 1, copy(1, 20), 90, never);
    expect(getEntry(level, 1, 119)).not.toBeNull();
    expect(getEntry(level, 1, 120)).toBeNull();
    expect(putEntry(level, 2, copy(1, 20), 120, never)).toEqual({ stored: false, evicted: null });
    expect(getEntry(level, 2, 120)).toBeNull();
  });

  it('[ML3] keeps the newer version', () => {
    const level = levelOf(2);
    putEntry(level, 1, copy(2), 0, never);
    putEntry(level, 1, copy(1), 0, never);
    expect(getEntry(level, 1, 0)?.version).toBe(2);
    putEntry(level, 1, copy(3), 0, never);
    expect(getEntry(level, 1, 0)?.version).toBe(3);
  });

  it('[ML4] hands a copy over, and says what had to leave', () => {
    const level = levelOf(2);
    putEntry(level, 1, copy(1), 0, never);
    putEntry(level, 2, copy(2), 0, never);
    expect(putEntry(level, 3, copy(3), 0, never)).toEqual({
      stored: true,
      evicted: { key: 1, copy: copy(1) },
    });
    expect(takeEntry(level, 2, 0)).toEqual(copy(2));
    expect(takeEntry(level, 2, 0)).toBeNull();
    expect([...level.entries.keys()]).toEqual([3]);
  });

  it('[ML6] lets nothing in that is older than what it has heard of', () => {
    const level = levelOf(2);
    putEntry(level, 1, copy(1), 0, never);
    expect([deleteIfOlder(level, 1, 3), deleteIfOlder(level, 1, 2)]).toEqual([true, false]);
    putEntry(level, 1, copy(2), 0, never);
    expect(getEntry(level, 1, 0)).toBeNull();
    putEntry(level, 1, copy(3), 0, never);
    expect(getEntry(level, 1, 0)?.version).toBe(3);
    expect(deleteIfOlder(level, 1, 3)).toBe(false);
    expect(level.minVersions.size).toBe(0);
  });

  it('forgets one key, all, or what has no room any more', () => {
    const level = levelOf(4);
    for (const key of [1, 2, 3, 4]) putEntry(level, key, copy(key), 0, never);
    expect([deleteEntry(level, 1), deleteEntry(level, 1)]).toEqual([true, false]);
    resizeLevel(level, 1, never);
    expect([...level.entries.keys()]).toEqual([4]);
    deleteAll(level);
    expect(getEntry(level, 4, 0)).toBeNull();
  });
});

/** Reads by Zipf's law over 10,000 keys, through two levels, after a fifth of them as warm-up. */
function hitRatios(alpha: number, sizes: readonly [number, number], reads: number) {
  const streams = createStreams();
  const offset = streamOffset(streams, 7, 'keys');
  const table = zipfTable(10_000, alpha);
  const [upper, lower] = sizes.map((size) => levelOf(size));
  let [asked, above, below] = [0, 0, 0];
  for (let i = 0; i < reads * 1.2; i++) {
    const key = sampleZipf(streams.words, offset, table);
    const counts = i >= reads * 0.2 ? 1 : 0;
    asked += counts;
    if (getEntry(upper, key, i) !== null) {
      above += counts;
      continue;
    }
    if (getEntry(lower, key, i) !== null) below += counts;
    else putEntry(lower, key, copy(0, i), i, never);
    putEntry(upper, key, copy(0, i), i, never);
  }
  return { upper: above / asked, lower: below / (asked - above), both: (above + below) / asked };
}

describe('GT C-4g: two levels, a copy left everywhere, within .4 points', { timeout: 120_000 }, () => {
  it.each([
    [0.8, 100, 1000, 0.15668, 0.33152, 0.43626],
    [0.8, 500, 2000, 0.33123, 0.3486, 0.56437],
    [1, 100, 1000, 0.3905, 0.46742, 0.6754],
    [1, 500, 2000, 0.58673, 0.43577, 0.76682],
  ])('[ML5] alpha %d, sizes %i and %i', (alpha, first, second, upper, lower, both) => {
    const found = hitRatios(alpha, [first, second], 500_000);
    expect(Math.abs(found.upper - upper)).toBeLessThan(0.004);
    expect(Math.abs(found.lower - lower)).toBeLessThan(0.004);
    expect(Math.abs(found.both - both)).toBeLessThan(0.004);
  });

  it('[ML5] alpha 1, two levels of 100: the lower one hardly ever hits', () => {
    expect(Math.abs(hitRatios(1, [100, 100], 500_000).lower - 0.01347)).toBeLessThan(0.004);
  });
});
