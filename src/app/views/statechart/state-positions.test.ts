import { describe, expect, it } from 'vitest';
import { breakerChart } from '../../../patterns/circuit-breaker/index';
import { healthChart } from '../../../patterns/health/index';
import { arrowsOf } from './arrows';
import { SIDE_ROW_Y, placeStates } from './state-positions';

describe('placeModes', () => {
  it('puts the main cycle of the breaker into a triangle and the modes by hand below', () => {
    const at = new Map(placeStates(arrowsOf(breakerChart)).map(({ id, x, y }) => [id, [x, y]]));
    expect([...at]).toEqual([
      ['closed', [-1, -1]],
      ['open', [1, -1]],
      ['halfOpen', [0, 1]],
      ['forcedOpen', [-1, SIDE_ROW_Y]],
      ['disabled', [1, SIDE_ROW_Y]],
    ]);
  });

  it('orders the ring so that connected modes are near, also to those below', () => {
    const places = placeStates(arrowsOf(healthChart));
    const draining = places.find(({ id }) => id === 'draining');
    const near = places.filter(({ y }) => y === 1).map(({ id }) => id);
    expect(draining).toEqual({ id: 'draining', x: 0, y: SIDE_ROW_Y });
    expect(near.toSorted()).toEqual(['unhealthy', 'warming']);
    expect(places[0]).toEqual({ id: 'healthy', x: -1, y: -1 });
  });

  it('gives every mode of a large machine its own place, down one side and up the other', () => {
    const main = Array.from({ length: 12 }, (_, i) => `m${i}`);
    const places = placeStates({ main, apart: [], parts: [] });
    expect(places.map(({ id }) => id)).toEqual(main);
    expect(places.map(({ x }) => x)).toEqual(main.map((_, i) => (i < 6 ? -1 : 1)));
    expect(new Set(places.map(({ x, y }) => `${x.toFixed(6)} ${y.toFixed(6)}`)).size).toBe(12);
  });
});
