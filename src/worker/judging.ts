/**
 * Background jobs that grade a guide: its correct answers, the questions that it can ask, and attempts at its goals.
 * They simulate their own runs in slices, so that other requests are handled in between.
 */
import { GoalJudge } from '../run/grading/goal';
import { suggestQuestions } from '../run/grading/questions';
import { findCorrectAnswers } from '../run/grading/run-guide';
import { builtIn } from '../scenario/model/parts';
import { runInSlices } from './in-slices';
import type { JobFactory } from './jobs';

export const rights: JobFactory<'rights'> = (plan, options) => () =>
  runInSlices(findCorrectAnswers(builtIn, plan.lab, plan.guide), options);

export const questions: JobFactory<'questions'> = (plan, options) => () =>
  runInSlices(suggestQuestions(builtIn, plan.lab, plan.guide), options);

export const tryGoal: JobFactory<'tryGoal'> = ({ lab, guide, index }, options) => {
  const judge = new GoalJudge(builtIn, lab, guide, index);
  return (knobs) => runInSlices(judge.judge(knobs), options);
};
