import { lessonStepsOf } from '../../../scenario/lesson';
import type { Opening } from '../../../scenario/types';
import { useLessonStepPlace } from './store';

/** The picture that the lesson steps have in place of the lab's. That of a lesson step stays after an act of the user. */
export function useLessonStepOpening(): Opening | undefined {
  const { lesson, isOffered, isHealthy, staged, next, seen } = useLessonStepPlace();
  if (!lesson || !isOffered) return undefined;
  const lessonStep =
    isHealthy || seen.length === 0 ? undefined : lessonStepsOf(lesson)[staged?.index ?? next];
  return lessonStep?.words?.picture?.opening ?? lesson.picture?.opening;
}
