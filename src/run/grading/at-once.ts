/** Grades a guide synchronously, for hosts that do not need to yield between slices of a run. */
import type { Catalogue } from '../../scenario/catalogue';
import type { Guide } from '../../scenario/guide';
import type { GuideLab } from '../../scenario/guide-goal';
import type { Judge } from './class-results';
import { GoalJudge } from './goal';
import { finish, rightsOf } from './walk';

/** A judge that computes each run to its end in the calling thread. */
export function judgeOf(catalogue: Catalogue, lab: GuideLab, guide: Guide): Judge {
  const judges = guide.stops.map(({ goal }, index) => goal && new GoalJudge(catalogue, lab, guide, index));
  return {
    rights: () => Promise.resolve(finish(rightsOf(catalogue, lab, guide))),
    tryGoal: (index, knobs) =>
      Promise.resolve(finish((judges[index] ?? new GoalJudge(catalogue, lab, guide, index)).judge(knobs))),
  };
}
