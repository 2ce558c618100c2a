/** Grades a guide synchronously, for hosts that do not need to yield between slices of a run. */
import type { Catalogue } from '../../scenario/model/catalogue';
import type { Guide } from '../../scenario/formats/guides/guide';
import type { GuideLab } from '../../scenario/formats/guides/guide-goal';
import type { Judge } from '../shared/class-grading';
import { GoalJudge } from './goal';
import { runToCompletion, findCorrectAnswers } from './run-guide';

/** A judge that computes each run to its end in the calling thread. */
export function createSyncJudge(catalogue: Catalogue, lab: GuideLab, guide: Guide): Judge {
  const judges = guide.stops.map(({ goal }, index) => goal && new GoalJudge(catalogue, lab, guide, index));
  return {
    rights: () => Promise.resolve(runToCompletion(findCorrectAnswers(catalogue, lab, guide))),
    tryGoal: (index, knobs) =>
      Promise.resolve(
        runToCompletion((judges[index] ?? new GoalJudge(catalogue, lab, guide, index)).judge(knobs)),
      ),
  };
}
