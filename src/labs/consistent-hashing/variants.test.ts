/** What the story says of each variant. `widgets/claims/placement.test.ts` checks their drawings. */
import { expect, it } from 'vitest';
import { measure } from '../../run/metrics/measure';
import { playVariant } from '../testing/variants';
import { lab } from './lab';
import { lesson } from './lesson';
import { variants } from './variants';

// Placement draws no random numbers, so the hash function varies it, and not the seed.
it.each(['murmur3', 'md5'])(
  'with %s only modulo moves most keys, and a plain ring is the least even',
  (hash) => {
    const knobs = { 'router.hash': hash, 'router.keys': 2000 };
    const [modulo, ring, plain, rendezvous] = variants.list.map(({ id }) => {
      const { value, session } = playVariant(lab, lesson, id, { knobs, figure: { toSec: 1 } });
      return {
        moved: measure(session, 'count', ['router.keysMoved']) / knobs['router.keys'],
        needless: value,
        spread: measure(session, 'last', ['router.spread']),
      };
    });
    expect(modulo.moved).toBeCloseTo(5 / 6, 1);
    expect([ring.needless, plain.needless, rendezvous.needless]).toEqual([0, 0, 0]);
    expect(Math.max(modulo.spread, rendezvous.spread)).toBeLessThan(0.1);
    expect(plain.spread).toBeGreaterThan(2 * ring.spread);
  },
);
