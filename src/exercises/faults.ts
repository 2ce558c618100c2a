import { ASK_FROM_US, ASK_UNTIL_US, FAULT_SETS } from '../nodes/own-code/rules';
import type { Aim } from '../scenario/outcome';
import type { Exercise } from './list';
import { nodeIdsOf, STORE } from './scenario';

/** The faults of an exercise. They hit only its nodes, and end when the clients stop asking. */
export function aimOf(exercise: Exercise): Aim {
  const { faults, maxFaults, hasStorms, hasStore } = exercise;
  return {
    nodes: nodeIdsOf(exercise),
    ...(hasStore && { store: STORE }),
    actions: FAULT_SETS[faults].actions,
    maxFaults,
    hasStorms,
    fromUs: ASK_FROM_US,
    untilUs: ASK_UNTIL_US,
  };
}
