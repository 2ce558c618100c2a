/** The runs of a report or of a search for rescues. They are made in slices, so that the worker keeps answering. */
import type { Answer, RequestMessage } from '../protocol/messages';
import { Ground } from '../run/resilience/ground';
import type { JobResult, Sliced } from '../run/resilience/jobs';
import { beginJob } from '../run/resilience/runner';
import { builtIn } from '../scenario/parts';

type BreakingType = 'openBreaking' | 'breakingJob';
export type BreakingMessage = Extract<RequestMessage, { type: BreakingType }>;

export class Breaking {
  private ground: Ground | null = null;
  private work: Sliced<JobResult> | null = null;

  /** @throws ScenarioProblem when the plan is invalid, Error when no job is open */
  answer(message: BreakingMessage, clockMs: () => number): Answer<BreakingType> {
    if (message.type === 'openBreaking') {
      this.ground = new Ground(builtIn, message.plan);
      return null;
    }
    if (message.job && this.ground) this.work = beginJob(this.ground, message.job);
    if (!this.work) throw new Error('That job is not open any more.');
    const untilMs = clockMs() + message.budgetMs;
    for (;;) {
      const step = this.work.next();
      if (step.done) return step.value;
      if (clockMs() >= untilMs) return null;
    }
  }
}
