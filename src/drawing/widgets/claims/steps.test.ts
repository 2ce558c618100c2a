/** At each paused step of a lesson, the cards show what the narration claims. */
import { describe, it } from 'vitest';
import { factsOf } from '../../../labs/testing/lab-facts';
import { openLab, testedLabs } from '../../../labs/testing/open-lab';
import { sceneAtStep } from '../testing/scenes';
import { stepStartsOf } from '../testing/steps';

const labs = testedLabs.flatMap(({ id }) => {
  const { cardsAtSteps: check, morePressesSec = [] } = factsOf(id);
  return check ? { id, check, morePressesSec } : [];
});

describe.each(labs)('$id', ({ id, check, morePressesSec }) => {
  it('shows what its steps claim', async () => {
    const [first] = stepStartsOf((await openLab(id)).lab.scenario.seed);
    for (const press of [first, ...morePressesSec.map((atSec) => ({ ...first, atSec }))]) {
      const step = (index: number) => sceneAtStep(id, index, press);
      check(await step(0), await step(1), await step(2));
    }
  }, 120_000);
});
