/** Makes the runs of a check of own code. The page leads the check. */
import { exerciseOf } from '../exercises/list';
import { runnerOf } from '../exercises/runner';
import { PROMISES, scenarioOf } from '../exercises/scenario';
import type { Answer, RequestMessage } from '../protocol/messages';
import { builtIn, loadParts } from '../scenario/parts';
import { loading } from './loading';
import { Refused } from './refused';

type CheckType = 'openCheck' | 'checkJob';
export type CheckMessage = Extract<RequestMessage, { type: CheckType }>;

export class Checks {
  private run: ReturnType<typeof runnerOf> | null = null;

  async answer(message: CheckMessage, say: (loading: boolean) => void): Promise<Answer<CheckType>> {
    if (message.type === 'checkJob') {
      if (!this.run) throw new Refused('That check is not open any more.');
      return this.run(message.job);
    }
    const { plan } = message;
    const exercise = exerciseOf(plan.exercise);
    const parts = exercise && loadParts(scenarioOf(exercise, plan.program), PROMISES);
    if (parts) await loading(parts, say);
    this.run = runnerOf(builtIn, plan);
    return null;
  }
}
