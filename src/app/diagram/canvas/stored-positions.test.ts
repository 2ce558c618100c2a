import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { loadPositions, savePositions } from './stored-positions';

describe('places that are remembered', () => {
  const kept = new Map<string, string>();
  beforeEach(() => {
    kept.clear();
    vi.stubGlobal('localStorage', {
      getItem: (key: string) => kept.get(key) ?? null,
      setItem: (key: string, value: string) => kept.set(key, value),
    });
  });
  afterEach(() => {
    vi.unstubAllGlobals();
  });

  it('come back, each lab’s own', () => {
    savePositions('raft', { n1: { x: 1.5, y: -2 } });
    savePositions('gossip', { n1: { x: 7, y: 7 } });
    expect(loadPositions('raft')).toEqual({ n1: { x: 1.5, y: -2 } });
    expect(loadPositions('elsewhere')).toEqual({});
  });

  it('stay when another tab moves another node', () => {
    savePositions('raft', { n1: { x: 1, y: 2 } });
    savePositions('raft', { n2: { x: 3, y: 4 } });
    expect(loadPositions('raft')).toEqual({ n1: { x: 1, y: 2 }, n2: { x: 3, y: 4 } });
  });

  it('as the first pages wrote them are read, and what is written now they can read', () => {
    kept.set('faultline.layout.load-balancing', '{"s1":{"x":644.2081784386618,"y":5.776951672862452}}');
    const places = { s1: { x: 644.2081784386618, y: 5.776951672862452 } };
    expect(loadPositions('load-balancing')).toEqual(places);
    savePositions('load-balancing', { s2: { x: 1, y: 2 } });
    const written: unknown = JSON.parse(kept.get('faultline.layout.load-balancing') ?? '');
    expect(written).toEqual({ ...places, s2: { x: 1, y: 2 }, $version: 1 });
  });

  it.each([
    ['text that is no JSON', '{'],
    ['a list', '[1,2]'],
    ['nothing', 'null'],
    ['a number', '7'],
  ])('are none when storage holds %s', (_what, text) => {
    savePositions('raft', {});
    for (const key of kept.keys()) kept.set(key, text);
    expect(loadPositions('raft')).toEqual({});
  });

  it('leave out what is no place', () => {
    savePositions('raft', {});
    const text = '{"a":{"x":1,"y":2},"b":{"x":1},"c":null,"d":7,"e":{"x":"1","y":2},"f":{"x":1e999,"y":2}}';
    for (const key of kept.keys()) kept.set(key, text);
    expect(loadPositions('raft')).toEqual({ a: { x: 1, y: 2 } });
  });

  it('may be forbidden: then nothing is remembered and nothing fails', () => {
    const forbidden = () => {
      throw new Error('Storage is forbidden.');
    };
    vi.stubGlobal('localStorage', { getItem: forbidden, setItem: forbidden });
    expect(loadPositions('raft')).toEqual({});
    expect(() => {
      savePositions('raft', {});
    }).not.toThrow();
  });
});
