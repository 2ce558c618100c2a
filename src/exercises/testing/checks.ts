/** Checks in the thread of a test. */
import { installFailureHelpers } from '../../run/failure-helpers';
import { builtIn, loadParts } from '../../scenario/model/parts';
import type { Program } from '../../scenario/system/types';
import { check } from '../shared/check';
import { exerciseOf, type Exercise } from '../shared/list';
import { runnerOf } from '../runs/runner';
import { INVARIANTS, scenarioOf } from '../shared/scenario';
import type { Checking, CheckOptions } from '../shared/types';

installFailureHelpers();

export function exerciseNamed(id: string): Exercise {
  const exercise = exerciseOf(id);
  if (!exercise) throw new Error(`There is no exercise called ${id}.`);
  return exercise;
}

export async function runnerFor(exercise: string, program: Program): Promise<ReturnType<typeof runnerOf>> {
  await loadParts(scenarioOf(exerciseNamed(exercise), program), INVARIANTS);
  return runnerOf(builtIn, { exercise, program });
}

export async function checked(exercise: string, program: Program, options?: CheckOptions): Promise<Checking> {
  const run = await runnerFor(exercise, program);
  return check({ exercise, program }, [(job) => Promise.resolve(run(job))], options);
}

/** A check that ends at its first failure, before shrinking. */
function unshrunk(exercise: string, program: Program): Promise<Checking> {
  let isTold = false;
  const onChange = ({ failure }: Checking): void => {
    isTold = failure !== null;
  };
  return checked(exercise, program, { onChange, isStopped: () => isTold });
}

export async function firstFailure(exercise: string, program: Program): Promise<Checking['failure']> {
  return (await unshrunk(exercise, program)).failure;
}

export async function verdictOf(exercise: string, program: Program): Promise<Checking['verdict']> {
  return (await unshrunk(exercise, program)).verdict;
}
