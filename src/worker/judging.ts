/** Judges guides in runs of their own. They are made in slices, and other requests are answered in between. */
import type { Answer, RequestMessage } from '../protocol/messages';
import { GoalJudge } from '../run/grading/goal';
import { questionsOf } from '../run/grading/questions';
import { rightsOf, type Steps } from '../run/grading/walk';
import { builtIn } from '../scenario/parts';
import type { HostOptions } from './host-options';
import { inSlices } from './in-slices';

type JudgingType = 'rights' | 'tryGoal' | 'questions';
export type JudgingMessage = Extract<RequestMessage, { type: JudgingType }>;

/** The judge of the latest goal. It has made the guide's own run, with which each try is compared. */
let latest: { key: string; judge: GoalJudge } | null = null;

function stepsOf(message: JudgingMessage): Steps<Answer<JudgingType>> {
  const { lab, guide } = message;
  if (message.type === 'rights') return rightsOf(builtIn, lab, guide);
  if (message.type === 'questions') return questionsOf(builtIn, lab, guide);
  const key = JSON.stringify([lab, guide, message.index]);
  if (latest?.key !== key) latest = { key, judge: new GoalJudge(builtIn, lab, guide, message.index) };
  return latest.judge.judge(message.knobs);
}

export async function answer(message: JudgingMessage, options: HostOptions): Promise<Answer<JudgingType>> {
  return inSlices(stepsOf(message), message.run, options);
}
