import { describe, expect, it } from 'vitest';
import { at } from '../../../kernel/testing/tiny';
import { runPlan, type Ask, type Nodes } from '../../testing/plan';
import type { RacePicture } from '../view';
import { picture } from './index';
import type { ShadowState } from './state';

const nodes: Nodes = {
  cache: { kind: 'cache', params: { shadows: 'shadows', capacity: 2, policy: 'sieve', ttlMs: 0 } },
  shadows: { kind: 'shadow-caches', params: { ttlMs: 1000 } },
};

function readsOf(...keys: readonly number[]): Ask[] {
  return keys.map((key, i) => ({ atMs: 10 * i, type: 'get', key, body: {} }));
}

function raceOf(state: unknown): RacePicture {
  const race = picture.draw(state as ShadowState, {}, null);
  if (race === null) throw new Error('Nothing has been raced.');
  return race;
}

describe('shadow caches', () => {
  it('are told of reads and of nothing else, and try all evictions on them', () => {
    const others: Ask[] = ['set', 'delete'].map((type) => ({ atMs: 5, type, key: 9, body: { value: 1 } }));
    const { state, count } = runPlan(nodes, [...readsOf(1, 2, 1, 3, 1), ...others]);
    const { race, latest } = state('shadows') as ShadowState;
    expect([race?.reads, latest, count('shadows.reads')]).toEqual([5, [1, 2, 1, 3, 1], 5]);
    expect([count('shadows.lruHits'), count('shadows.fifoHits')]).toEqual([2, 1]);
  });

  it('are as large as the cache that tells them, also when it changes', () => {
    const inputs = [at(25, 'set', 'cache.capacity', 1)];
    const { state } = runPlan(nodes, readsOf(1, 2, 1, 2, 1), { inputs });
    const view = raceOf(state('shadows'));
    expect(view.places).toBe(1);
    for (const { slots } of view.rows) expect(slots).toHaveLength(1);
  });

  it('show place by place what is there, who left for whom, and which eviction is in use', () => {
    const { state } = runPlan(nodes, readsOf(1, 2, 1, 3));
    const view = raceOf(state('shadows'));
    const lru = view.rows.find(({ id }) => id === 'lru');
    expect(lru?.slots?.map((slot) => slot?.text)).toEqual(['1', '3']);
    expect(lru).toMatchObject({ at: 1, out: { text: '2', slot: 1, ago: 0 }, recent: 0b0010, good: 1 });
    expect(view.rows.filter(({ role }) => role !== '').map(({ id }) => id)).toEqual(['sieve', 'optimum']);
  });

  it('show no places when there are too many', () => {
    const large = { ...nodes, cache: { ...nodes.cache, params: { shadows: 'shadows', capacity: 500 } } };
    const { state } = runPlan(large, readsOf(1, 2, 1));
    expect(raceOf(state('shadows')).rows.every(({ slots }) => slots === undefined)).toBe(true);
  });
});
