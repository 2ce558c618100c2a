/** What the story says of each variant. `widgets/claims/balancing.test.ts` checks their drawings. */
import { describe, expect, it } from 'vitest';
import { measure } from '../../run/metrics/measure';
import { playVariant } from '../testing/variants';
import { lab } from './lab';
import { lesson } from './lesson';

describe.each([1, 2, 3])('with seed %i', (seed) => {
  function play(id: string, inputs = lesson.break.inputs) {
    const { value, session } = playVariant(lab, lesson, id, { seed, fault: { inputs } });
    const count = (metric: string): number => measure(session, 'count', [metric]);
    const arrived = ['s1', 's2', 's3', 's4'].map((server) => count(`${server}.requests.arrived`));
    const spread = Math.max(...arrived) - Math.min(...arrived);
    return { queued: value, arrived, spread, moved: count('lb.movedClients') };
  }

  it('a slow server has a long queue unless the policy looks at load', () => {
    const blind = ['round-robin', 'weighted-round-robin', 'ip-hash', 'random'].map((id) => play(id).queued);
    for (const id of ['least-connections', 'consistent-hash', 'least-response-time'])
      expect(play(id).queued, id).toBeLessThan(Math.min(...blind) / 2);
  });

  it('shares are even in turn, or follow the weights', () => {
    expect(play('round-robin').spread).toBeLessThanOrEqual(1);
    const [heavy, light] = play('weighted-round-robin').arrived;
    expect(heavy / light).toBeCloseTo(2, 0);
  });

  it('healthy servers queue more with random picks than in turn', () => {
    const [random, inTurn] = ['random', 'round-robin'].map(
      (id) =>
        playVariant(lab, lesson, id, { seed, fault: { inputs: [] }, figure: { stat: 'mean', toSec: 30 } })
          .value,
    );
    expect(random).toBeGreaterThan(inTurn);
  });

  it('clients leave a full server on the ring, but not with IP hash', () => {
    expect(play('ip-hash').moved).toBe(0);
    expect(play('consistent-hash').moved).toBeGreaterThan(0);
  });

  it('a server that fails fast attracts the most requests', () => {
    for (const id of ['least-connections', 'least-response-time']) {
      const { arrived } = play(id, ['0s set s2.failsFast true', '0s set s2.failureRatio 1']);
      expect(arrived[1], id).toBe(Math.max(...arrived));
    }
  });
});
