/** Chooses the diagram layout for a lesson. */
import { lessonStepsOf } from '../../../scenario/lesson';
import type { Opening } from '../../../scenario/types';
import { useLessonProgress } from './store';

/** The layout that the lesson uses in place of the lab's. A step's layout stays after an action of the user. */
export function useLessonLayout(): Opening | undefined {
  const { lesson, isOffered, isHealthy, staged, next, seen } = useLessonProgress();
  if (!lesson || !isOffered) return undefined;
  const lessonStep =
    isHealthy || seen.length === 0 ? undefined : lessonStepsOf(lesson)[staged?.index ?? next];
  return lessonStep?.words?.picture?.opening ?? lesson.picture?.opening;
}
