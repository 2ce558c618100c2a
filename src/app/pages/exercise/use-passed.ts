/** Reads the user's progress in the exercises. */
import { exercises } from '../../../exercises/shared/list';
import { doneLabs, exerciseProgressId, useProgress } from '../../features/progress/store';

/** The ids of the exercises that were passed in this browser. */
export function usePassed(): ReadonlySet<string> {
  useProgress();
  const done = doneLabs();
  return new Set(exercises.map(({ id }) => id).filter((id) => done.includes(exerciseProgressId(id))));
}
