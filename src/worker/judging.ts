/**
 * Background jobs that grade a guide: its correct answers, the questions that it can ask, and attempts at its goals.
 * They simulate their own runs in slices, so that other requests are handled in between.
 */
import { GoalJudge } from '../run/grading/goal';
import { questionsOf } from '../run/grading/questions';
import { rightsOf } from '../run/grading/walk';
import { builtIn } from '../scenario/parts';
import { inSlices } from './in-slices';
import type { Opener } from './jobs';

export const rights: Opener<'rights'> = (plan, options) => () =>
  inSlices(rightsOf(builtIn, plan.lab, plan.guide), options);

export const questions: Opener<'questions'> = (plan, options) => () =>
  inSlices(questionsOf(builtIn, plan.lab, plan.guide), options);

export const tryGoal: Opener<'tryGoal'> = ({ lab, guide, index }, options) => {
  const judge = new GoalJudge(builtIn, lab, guide, index);
  return (knobs) => inSlices(judge.judge(knobs), options);
};
