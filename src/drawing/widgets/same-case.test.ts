// @slow
/** A break and its fix follow the same person, so that the two pictures can be compared. */
import { describe, expect, it } from 'vitest';
import { loadLesson } from '../../labs/lessons';
import { openLab, testedLabs } from '../../labs/testing/open-lab';
import type { DetailsView } from '../../protocol/messages';
import { pausedStep, stepStartsOf } from './testing/steps';

const labs = await Promise.all(
  testedLabs.map(async ({ id }) => ({ id, lab: (await openLab(id)).lab, lesson: await loadLesson(id) })),
);

const casesIn = ({ cards }: DetailsView): string[] =>
  [...new Set(Object.values(cards).flatMap((card) => card?.follows ?? []))].sort();

describe.each(
  labs.filter(({ lab, lesson }) => lesson && 'cure' in lesson && (lesson.picture ?? lab).opening?.opened),
)('$id', ({ id, lab }) => {
  it('follows the same case in the break and in the fix', async () => {
    for (const press of stepStartsOf(lab.scenario.seed)) {
      const [broken, cured] = [await pausedStep(id, 0, press), await pausedStep(id, 1, press)];
      expect(casesIn(cured.details), JSON.stringify(press)).toEqual(casesIn(broken.details));
      if (casesIn(broken.details).length === 0) return;
    }
  }, 120_000);
});
