/** Checks of solutions, in seconds of processor time. */
import { exercises } from '../exercises/list';
import { checked, firstFailure } from '../exercises/testing/checks';
import { rightSolution, temptingSolution } from '../exercises/testing/solutions';
import { check, sized } from './measure';
import { processorMs } from './processor';

/** Until the failure is told, before shrinking. */
export async function slowestTempting(): Promise<number> {
  let slowest = 0;
  for (const { id } of exercises.slice(0, sized(exercises.length))) {
    const began = processorMs();
    const failure = await firstFailure(id, temptingSolution(id));
    check(failure !== null, `The tempting solution of ${id} has not failed.`);
    slowest = Math.max(slowest, processorMs() - began);
  }
  return slowest / 1000;
}

export async function rightRaft(): Promise<number> {
  const began = processorMs();
  const { verdict, says } = await checked('raft', rightSolution('raft'), { seeds: sized(100) });
  check(verdict === 'passed', says);
  return (processorMs() - began) / 1000;
}
