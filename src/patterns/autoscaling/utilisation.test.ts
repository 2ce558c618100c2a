// @quick
import { describe, expect, it } from 'vitest';
import { noteLook, desiredReplicas, type Look } from './index';

const rules = { min: 1, max: 10, target: 0.6, averageUs: 3_000_000 };

describe('autoscaling by utilisation', () => {
  it('[AS4] reads the mean of the last looks, and keeps no others', () => {
    const looks: Look[] = [];
    const means = [1, 0.5, 0, 0, 0.75].map((utilisation, second) =>
      noteLook(looks, { atUs: second * 1_000_000, utilisation }, rules),
    );
    expect(means).toEqual([1, 0.75, 0.5, 0.5 / 3, 0.25]);
    expect(looks).toHaveLength(3);
  });

  it('[AS4] reads the newest look alone when nothing is averaged', () => {
    const looks: Look[] = [];
    const means = [1, 0.5].map((utilisation, atUs) =>
      noteLook(looks, { atUs, utilisation }, { ...rules, averageUs: 0 }),
    );
    expect(means).toEqual([1, 0.5]);
  });

  it.each([
    // Utilisation, present servers, and wanted servers.
    [1, 4, 7],
    [0.67, 4, 5],
    [0.65, 4, 4],
    [0.55, 4, 4],
    [0.53, 8, 8],
    [0.4, 4, 3],
    [0.09, 6, 1],
    [1, 9, 10],
    [0, 3, 1],
  ])('[AS5] utilisation %f of %i servers wants %i', (utilisation, present, wanted) => {
    expect(desiredReplicas(utilisation, present, rules)).toBe(wanted);
  });

  it('[AS5] wants no other number once it has what it wanted', () => {
    for (let busy = 0.15; busy < 6; busy += 0.1) {
      for (let present = Math.ceil(busy); present <= 10; present++) {
        const wanted = desiredReplicas(busy / present, present, rules);
        expect(desiredReplicas(Math.min(1, busy / wanted), wanted, rules)).toBe(wanted);
      }
    }
  });
});
