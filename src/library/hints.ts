/** The options of `test` with which a failure would not come. */
import { FAULT_KINDS, aimOf, withTried } from '../exercises/shared/faults';
import { endUsOf, isForMaelstrom, lastQuestionUs } from '../exercises/shared/fitting';
import { limitsNamesOf } from '../exercises/shared/glomers';
import type { Exercise } from '../exercises/shared/list';
import { termsOf, WAIT_SEC, withTerms } from '../exercises/shared/terms';
import type { CheckAnswer, CheckJob, CheckPlan, Failure } from '../exercises/shared/types';

/** Null when the run gave no answer. */
type Run = (plan: CheckPlan, job: CheckJob) => Promise<CheckAnswer | null>;

/** Each costs a long run. Only programs for Maelstrom were written for another timetable, so only they try all. */
const LONGER_WAITS_SEC = [10, 20, WAIT_SEC.most];

export async function hintsOn(
  exercise: Exercise,
  plan: CheckPlan,
  failure: Failure,
  run: Run,
): Promise<string[]> {
  return [
    onFaults(exercise, plan, failure),
    await onWaiting(plan, failure, run),
    await onLimits(exercise, plan, failure, run),
  ].filter(Boolean);
}

function onFaults(exercise: Exercise, { program }: CheckPlan, { inputs }: Failure): string {
  const needed = Object.keys(withTried({}, inputs));
  const isForGlomers = isForMaelstrom(program) || termsOf(program).limits !== undefined;
  if (!isForGlomers || needed.every((kind) => kind === 'partition')) return '';
  const count = aimOf(exercise).actions.length;
  const others = FAULT_KINDS.filter(
    (kind) => kind !== 'partition' && aimOf(exercise, [kind]).actions.length < count,
  );
  return `The only faults of Gossip Glomers are partitions. To leave out the others: --without ${others.join(',')}`;
}

/** Repeats a run without faults under the limits of Gossip Glomers. Its echo also has other requests. */
async function onLimits(
  exercise: Exercise,
  plan: CheckPlan,
  { kind, seed, inputs }: Failure,
  run: Run,
): Promise<string> {
  const terms = termsOf(plan.program);
  const mayPass = kind === 'limit' || (exercise.id === 'echo' && isForMaelstrom(plan.program));
  if (terms.limits || inputs.length > 0 || !mayPass) return '';
  for (const limits of limitsNamesOf(exercise)) {
    const program = withTerms(plan.program, { ...terms, limits });
    const answer = await run({ ...plan, program }, { seed, inputs, isBaseline: true });
    if (answer?.failure === null)
      return `By the limits of Gossip Glomers, this run does not fail: --limits ${limits}`;
  }
  return '';
}

/** Repeats the run with a later last question. Up to that question, it is the same run. */
async function onWaiting(plan: CheckPlan, failure: Failure, run: Run): Promise<string> {
  const { kind, atUs, seed, inputs, cause } = failure;
  // More time can hide a loss of state, but does not fix it.
  if (cause?.isOfCrash) return '';
  const terms = termsOf(plan.program);
  if (kind !== 'answer' || atUs < lastQuestionUs(plan.program) || atUs > endUsOf(plan.program)) return '';
  const waits = LONGER_WAITS_SEC.filter((one) => one > terms.waitSec);
  for (const waitSec of isForMaelstrom(plan.program) ? waits : waits.slice(0, 1)) {
    const answer = await run(
      { ...plan, program: withTerms(plan.program, { ...terms, waitSec }) },
      { seed, inputs },
    );
    if (answer?.failure === null)
      return `With more time at the end, this run does not fail: --wait ${waitSec}s`;
    if (answer?.failure?.kind !== kind) break;
  }
  return '';
}
