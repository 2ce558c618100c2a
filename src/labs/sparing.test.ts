/** The kinds in `SPARING` get a milder test of their links. So the list has none that can do without. */
import { expect, it } from 'vitest';
import { US_PER_S } from '../kernel/shared/time';
import type { Lab } from '../scenario/lab/types';
import { labEntries } from './index';
import { openLab } from './testing/open-lab';
import { sessionOf, usesIn } from './testing/runs';
import { ACTION_SEC, HEALED_SEC, SPARING, userActionsOf } from './testing/user-actions';

const labs = await Promise.all(labEntries.map(({ id }) => openLab(id)));

function needsExcuse(lab: Lab, kind: string): boolean {
  if (!lab.scenario.nodes.some((node) => node.kind === kind)) return false;
  const without = userActionsOf(lab, new Set([...SPARING].filter((other) => other !== kind)));
  const untouched = sessionOf(lab);
  untouched.advance(HEALED_SEC * US_PER_S - 1);
  return userActionsOf(lab).some(
    ({ showsOn }, i) => showsOn && !without[i].showsOn && !usesIn(untouched, showsOn, ACTION_SEC * US_PER_S),
  );
}

it.each([...SPARING])('some lab has an idle link that only %s excuses', (kind) => {
  expect(
    labs.some(({ lab }) => needsExcuse(lab, kind)),
    `Take ${kind} out of SPARING.`,
  ).toBe(true);
});
