/** An exercise with a learner's code, as a lab for the page. */
import { FAULT_SETS } from '../../nodes/own-code/shared/rules';
import type { Outcome } from '../../scenario/lab/outcome';
import { ownLab } from '../../scenario/lab/own-lab';
import type { Lab } from '../../scenario/lab/types';
import type { Program } from '../../scenario/system/types';
import { aimOf } from './faults';
import { endUsOf, fitted, lastQuestionUs } from './fitting';
import type { Exercise } from './list';
import { nodeIdsOf, INVARIANTS, scenarioOf } from './scenario';

/** The first of these that the exercise has is offered. */
const BREAKS = [
  { fault: 'crash', does: 'crash n1', says: 'Crash n1, and see what it still knows after a restart.' },
  { fault: 'partition', does: 'isolate n1', says: 'Isolate n1, and see what it misses.' },
  { fault: 'pause', does: 'pause n1', says: 'Pause n1, and see what the others do meanwhile.' },
];

export function labOf(given: Exercise, program: Program): Lab {
  const exercise = fitted(given, program);
  const ofFirst = (text: string): string => text.replace('n1', nodeIdsOf(exercise)[0]);
  const lastSec = lastQuestionUs(program) / 1e6;
  const { title, actions }: { title: string; actions: readonly string[] } = FAULT_SETS[exercise.faults];
  const { does, says } = BREAKS.find(({ fault }) => actions.includes(fault)) ?? BREAKS[0];
  const nodes = exercise.nodes === 1 ? 'One node runs' : `${exercise.nodes} nodes run`;
  const failure: Outcome = {
    id: INVARIANTS[0],
    title: 'A failure of your code',
    help: `A wrong response or an error, with ${title}.`,
    when: { invariant: INVARIANTS[0] },
    untilSec: endUsOf(program) / 1e6,
    aim: aimOf(exercise),
  };
  return {
    ...ownLab(scenarioOf(exercise, program)),
    invitation: {
      is: `${nodes} your code. Clients send requests for 7 s, and once more at ${lastSec} s.`,
      try: ofFirst(says),
    },
    firstBreak: ofFirst(does),
    knobs: [],
    mainKnobs: [],
    outcomes: [failure],
  };
}
