/** What the story says of each variant. `widgets/claims/placement.test.ts` checks their drawings. */
import { describe, expect, it } from 'vitest';
import type { Figure, Trouble } from '../../scenario/lab/lesson';
import { playVariant } from '../testing/variants';
import { lab } from './lab';
import { lesson } from './lesson';
import { variants } from './variants';

describe.each([1, 2, 3])('with seed %i', (seed) => {
  const valuesOf = (fault: Trouble, figure: Partial<Figure>): number[] =>
    variants.list.map(({ id }) => playVariant(lab, lesson, id, { seed, fault, figure }).value);

  it('sequential keys queue up unless they are hashed', () => {
    const [range, hash, directory, ring] = valuesOf(lesson.break, { metric: 's*.queueLength', stat: 'mean' });
    expect(Math.min(range, directory)).toBeGreaterThan(5 * Math.max(hash, ring));
  });

  it('a scan of hashed keys queries all shards', () => {
    const [range, hash, directory, ring] = valuesOf(
      { inputs: ['0s set reports.ratePerSec 10'] },
      { metric: 'router.shardsAScan', stat: 'mean', toSec: 2 },
    );
    expect(Math.max(range, directory)).toBeLessThanOrEqual(2);
    expect([hash, ring]).toEqual([4, 4]);
  });

  it('a fifth shard moves four fifths of the rows by hash, one fifth on a ring, and whole entries of a directory', () => {
    // Without writes no row is copied twice.
    const knobs = { 'app.writeRatio': 0, 'app.ratePerSec': 2, 'planner.batchRows': 500 };
    const [fault, figure] = [{ inputs: ['0s join s5'] }, { metric: 'planner.rowsMoved', toSec: 25 }];
    const rowsMoved = (id: string): number =>
      playVariant(lab, lesson, id, { seed, knobs, fault, figure }).value;
    expect(['hash', 'consistent-hash'].map((id) => Math.round((5 * rowsMoved(id)) / 4000))).toEqual([4, 1]);
    expect([200, 400, 600, 800]).toContain(rowsMoved('directory'));
  });
});
