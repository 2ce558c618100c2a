/** Chooses the invariant violations that the top bar shows. */
import { lessonStepsOf, type Lesson } from '../../../scenario/lab/lesson';

interface InvariantStatus {
  id: string;
  brokenAtUs: number;
  violatedIn?: string;
}

/**
 * The violated invariants, the main one first: in the lesson's order, and otherwise the newest first. During a lesson
 * step, only the one that the step is about.
 * @param step index of the step that is playing or has just paused; null for none
 * @param cards the nodes on screen, where the lab has several systems and shows only one
 */
export function violationsToShow<T extends InvariantStatus>(
  all: readonly T[],
  lesson: Lesson | null,
  step: number | null,
  cards?: readonly string[] | null,
): T[] {
  const violated = all.filter(
    ({ brokenAtUs, violatedIn }) => brokenAtUs >= 0 && (!violatedIn || !cards || cards.includes(violatedIn)),
  );
  if (lesson && step !== null)
    return violated.filter(({ id }) => id === lessonStepsOf(lesson)[step]?.words?.breaks);
  const order = Object.keys(lesson?.broken ?? {}).reverse();
  return violated.sort((a, b) => order.indexOf(b.id) - order.indexOf(a.id) || b.brokenAtUs - a.brokenAtUs);
}
