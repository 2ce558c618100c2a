import { exercises } from '../../../exercises/list';
import { doneLabs, exerciseTick, useProgress } from '../../features/progress/store';

/** The exercises that have passed in this browser. */
export function usePassed(): ReadonlySet<string> {
  useProgress();
  const done = doneLabs();
  return new Set(exercises.map(({ id }) => id).filter((id) => done.includes(exerciseTick(id))));
}
