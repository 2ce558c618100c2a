/** What a program changes about its exercise: the names of the nodes, the stores, the wait at the end, and the limits. */
import type { Input } from '../../kernel/shared/input';
import { US_PER_S } from '../../kernel/shared/time';
import { furtherRequestsEndUs } from '../../nodes/own-code/own-clients/extension';
import { ASK_UNTIL_US, RECOVERY_US, UNTIL_US } from '../../nodes/own-code/shared/rules';
import type { Program } from '../../scenario/system/types';
import { challengeOf } from './glomers';
import type { Exercise } from './list';
import { STORES, STORES_OF } from './stores';
import { termsOf } from './terms';

export interface Fit {
  /** The number in the name of the first node. */
  firstNode: number;
  stores: readonly string[];
  waitSec: number;
}

/** `isUnfitted`: it comes from a stored run in which names and stores did not depend on the code. */
export type FittedProgram = Program & { isUnfitted?: true };

/** In the other workloads a store would do the exercise. */
const WITH_STORES: readonly string[] = ['echo', 'echo-strings', 'unique-ids', 'broadcast', 'g-counter'];

/** Tells whether a program reads Maelstrom's lines itself, from `init` on. */
export function isForMaelstrom({ source }: Program): boolean {
  return /\b(stdin|readline)\b|\bof console\b/.test(source) && /\b(node_ids?|init_ok)\b/.test(source);
}

export function fitted(exercise: Exercise, program: FittedProgram): Exercise {
  const { workload, limits } = { ...exercise, ...challengeOf(exercise, program) };
  if (program.isUnfitted) return { ...exercise, fit: undefined };
  const named = Object.keys(STORES).filter(
    (name) => WITH_STORES.includes(workload) && new RegExp(`(['"\`])${name}\\1`).test(program.source),
  );
  const fit = {
    firstNode: isForMaelstrom(program) ? 0 : 1,
    stores: named.length > 0 ? named : fitOf({ ...exercise, fit: undefined }).stores,
    waitSec: termsOf(program).waitSec,
  };
  return { ...exercise, workload, limits, fit };
}

export function fitOf({ fit, hasStore, workload }: Exercise): Fit {
  const stores = hasStore ? Object.keys(STORES_OF[workload] ?? { 'lin-kv': '' }) : [];
  return fit ?? { firstNode: 1, stores, waitSec: RECOVERY_US / US_PER_S };
}

export const lastQuestionUs = (program: Program): number =>
  ASK_UNTIL_US + Math.round(termsOf(program).waitSec * US_PER_S);

/** The end of a checked run. */
export const endUsOf = (program: Program): number =>
  lastQuestionUs(program) + UNTIL_US - ASK_UNTIL_US - RECOVERY_US;

/** The end of a run whose inputs may extend it. */
export const extendedEndUsOf = (
  { ratePerSec }: Exercise,
  program: Program,
  inputs: readonly Input[],
): number => endUsOf(program) + Math.max(0, furtherRequestsEndUs(inputs, ratePerSec) - ASK_UNTIL_US);
