/** Grades code submissions for the class results page. */
import { exerciseTables } from '../../../exercises/shared/class';
import type { CollectedResults } from '../../../run/shared/class-results';
import type { ClassTable } from '../../../scenario/formats/results/class-table';
import { checkInWorkers } from './checking';

/** Checks every submitted program, unless `signal` aborts first, and returns the tables of results. */
export function gradeCodeSubmissions(
  collected: CollectedResults,
  onProgress: (fraction: number) => void,
  signal: AbortSignal,
): Promise<ClassTable[]> {
  return exerciseTables(
    collected,
    (plan, options) => {
      signal.throwIfAborted();
      return checkInWorkers(plan, { ...options, signal });
    },
    onProgress,
  );
}
