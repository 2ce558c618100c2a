/** Grades the results of a guide. This file runs no simulation itself: the host supplies a `Judge`. */
import type { Judged, Rights } from '../../scenario/formats/guides/guide-goal';
import type { ClassResults, Marked } from '../../scenario/formats/results/class-table';
import { oneLine } from '../../scenario/formats/results/guide-result';
import type { KnobValues } from '../../scenario/model/build';
import type { GuideSubmissions } from './class-submissions';

/** Runs the simulations for one guide: `rights` finds the correct answers, and `tryGoal` grades one attempt. */
export interface Judge {
  rights: () => Promise<Rights>;
  tryGoal: (index: number, knobs: KnobValues) => Promise<Judged>;
}

/**
 * Grades the results of a guide by simulating the students' attempts. Identical attempts are simulated once.
 * @param onProgress called with the fraction that is done
 * @throws Error when the guide cannot be run
 */
export async function gradeSubmissions(
  { guide, handed, copies, remarks }: GuideSubmissions,
  judge: Judge,
  onProgress: (share: number) => void = () => undefined,
): Promise<ClassResults> {
  const correctAnswers = await judge.rights();
  const graded = handed.map((one): Marked & { judged: Record<number, Judged> } => ({ ...one, judged: {} }));
  const goals = guide.stops.flatMap(({ goal }, index) => (goal ? [index] : []));
  for (const [k, index] of goals.entries()) {
    const gradeByKnobs = new Map<string, Judged>();
    for (const [i, { work, judged }] of graded.entries()) {
      if (!(index in work.tries)) continue;
      const key = JSON.stringify(work.tries[index]);
      judged[index] = gradeByKnobs.get(key) ?? (await judge.tryGoal(index, work.tries[index]));
      gradeByKnobs.set(key, judged[index]);
      onProgress((k + (i + 1) / graded.length) / goals.length);
    }
  }
  return { guide, rights: correctAnswers, marked: graded, copies, remarks };
}

/** The error message for a guide that could not be run. It lists the results left ungraded. */
export function describeUngraded({ guide, handed }: GuideSubmissions, error: unknown): string {
  const names = handed.map(({ name, place }) => name || place).join('; ');
  const why = error instanceof Error ? error.message : String(error);
  return oneLine(`“${guide.title}” cannot be run, so these results were not judged: ${names}. ${why}`);
}
