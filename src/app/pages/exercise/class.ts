import { exerciseTables } from '../../../exercises/class';
import type { CollectedResults } from '../../../run/grading/class-results';
import type { ClassTable } from '../../../scenario/class-table';
import { checkInWorkers } from './checking';

/** Checks the code that a class has handed in, until the signal. */
export function codeTables(
  gathered: CollectedResults,
  onWay: (share: number) => void,
  signal: AbortSignal,
): Promise<ClassTable[]> {
  return exerciseTables(
    gathered,
    (plan, options) => {
      signal.throwIfAborted();
      return checkInWorkers(plan, { ...options, signal });
    },
    onWay,
  );
}
