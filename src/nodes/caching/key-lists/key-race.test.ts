/**
 * Source of Belady’s anomaly: published in Belady, Nelson and Shedler, *An anomaly in space-time characteristics of
 * certain programs running in a paging machine*, CACM 1969.
 */
import { describe, expect, it } from 'vitest';
import { drawKeyList, readKeyList } from './key-list';
import { KeyRace, STEPS_MOST } from './key-race';

const ANOMALY = '1 2 3 4 1 2 5 1 2 3 4 5';
const stream = drawKeyList({
  order: 'popularity',
  keys: 200,
  every: 1,
  scanKeys: 1,
  skew: 0.9,
  count: 30_000,
  seed: 3,
});

describe('a race on a list', () => {
  it('comes to the same in one go and in slices, and says how far it is', () => {
    const rules = { capacity: 10, ttlReads: 100 };
    const whole = new KeyRace(stream, rules).goOn(() => true);
    const sliced = new KeyRace(stream, rules);
    const steps: number[] = [];
    let result = sliced.goOn(() => false);
    for (; result.done < 1; result = sliced.goOn(() => false)) steps.push(result.done);
    expect(result).toEqual(whole);
    expect(steps.length).toBeGreaterThan(50);
    expect(steps).toEqual(steps.toSorted((a, b) => a - b));
    expect(whole.rows).toHaveLength(12);
  });

  it('gives shares along the list that add up to the hits', () => {
    const { rows } = new KeyRace(stream, { capacity: 10, ttlReads: 100 }).goOn(() => true);
    for (const { hits, curve } of rows) {
      const mean = curve.reduce((sum, share) => sum + share, 0) / curve.length;
      expect(mean).toBeCloseTo(hits / stream.reads.length, 6);
    }
  });

  it('can be looked at after any read, there and back, and ends as the whole race did', () => {
    const race = new KeyRace(readKeyList(ANOMALY), { capacity: 3, ttlReads: 100 });
    const { rows } = race.goOn(() => true);
    const after7 = race.at(7);
    const end = race.at(12);
    expect(end.rows.map(({ id, good }) => [id, good])).toEqual(rows.map(({ id, hits }) => [id, hits]));
    expect(race.at(7)).toEqual(after7);
    expect(after7).toMatchObject({ count: 7, coming: ['1', '2', '3', '4', '5'] });
    expect(after7.latest).toEqual(['1', '2', '3', '4', '1', '2', '5']);
    const [lru] = after7.rows;
    expect(lru.slots?.map((slot) => slot?.text)).toEqual(['5', '1', '2']);
    expect(lru).toMatchObject({ at: 0, out: { text: '4', slot: 0, ago: 0 } });
    const optimum = after7.rows.at(-1);
    expect(optimum?.slots?.map((slot) => slot?.note)).toEqual([
      'read again in 1',
      'read again in 2',
      'read again in 5',
    ]);
  });

  it('begins with empty caches, and can be followed so far and no further', () => {
    const race = new KeyRace(stream, { capacity: 2, ttlReads: 100 });
    expect(race.at(-5).rows[0].slots).toEqual([null, null]);
    expect(race.at(1e9).count).toBe(STEPS_MOST);
  });
});
