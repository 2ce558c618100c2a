/**
 * A break and its cure follow the same person, so that the two pictures can be compared.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest';
import { loadBeats } from '../../../labs/beats';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import type { ShownInsides } from '../../../protocol/messages';
import { pausedStep, pressesOf } from './testing/steps';

const labs = await Promise.all(
  testedLabs.map(async ({ id }) => ({ id, lab: (await openLab(id)).lab, beats: await loadBeats(id) })),
);

const casesIn = ({ cards }: ShownInsides): string[] =>
  [...new Set(Object.values(cards).flatMap((card) => card?.follows ?? []))].sort();

describe.each(
  labs.filter(({ lab, beats }) => beats && 'cure' in beats && (beats.picture ?? lab).opening?.opened),
)('$id', ({ id, lab }) => {
  it('follows the same case in the break and in the cure', async () => {
    for (const press of pressesOf(lab.scenario.seed)) {
      const [broken, cured] = [await pausedStep(id, 0, press), await pausedStep(id, 1, press)];
      expect(casesIn(cured.insides), JSON.stringify(press)).toEqual(casesIn(broken.insides));
      if (casesIn(broken.insides).length === 0) return;
    }
  }, 120_000);
});
