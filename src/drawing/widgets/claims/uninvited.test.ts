/** In the labs about data and messages, a card shows only its own node's state, also after faults that no lab invites. */
import { describe, it } from 'vitest';
import { everyNth, isLong } from '../../../kernel/testing/effort';
import { factsOf } from '../../../labs/testing/lab-facts';
import { testedLabs } from '../../../labs/testing/open-lab';
import { sceneAfterFault } from '../testing/scenes';

const ACTIONS = isLong ? ['isolate', 'kill', 'crash'] : ['isolate', 'kill'];
const LATER_SEC = isLong ? [4, 5, 6] : [4];

const labs = testedLabs.flatMap(({ id }) => {
  const { cardsAfterFault } = factsOf(id);
  return cardsAfterFault ? { id, ...cardsAfterFault } : [];
});

describe.each(labs)('$id', ({ id, rule, targets, check }) => {
  const faults = targets.flatMap((target) => ACTIONS.map((action) => [action, target]));
  it.each(everyNth(faults, 3))(
    `${rule}: %s %s`,
    async (action, target) => {
      for (const laterSec of LATER_SEC) check(await sceneAfterFault(id, action, target, laterSec));
    },
    60_000,
  );
});
