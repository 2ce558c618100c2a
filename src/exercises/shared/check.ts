/**
 * Checks a learner's solution: a run without faults, the saved failing runs, the seeds, and the shrinking of a failure.
 * Worker threads execute the runs.
 */
import { distinctWarnings } from '../../nodes/own-code/warnings';
import { drawMoves } from '../../run/search/moves';
import type { Aim } from '../../scenario/lab/outcome';
import { counted } from '../../scenario/text/wording';
import { joinedExtent, NO_EXTENT } from './extent';
import { aimOf, faultsAmong, leftOutText, outagesOf, withTried } from './faults';
import { fitted } from './fitting';
import { limitsText } from './glomers';
import { exerciseOf, type Exercise } from './list';
import { shrinkFailure, type RunJobs } from './shrinking';
import { waitText } from './terms';
import { inOrder } from './threads';
import type { Checking, CheckOptions, CheckPlan, CheckThread, Failure, RunTo } from './types';

/** With fewer answers than this share, a run shows next to nothing. */
const LEAST_ANSWERED = 0.05;
/** With one node down, a majority answers more than half. Far less shows that all depend on that node. */
const LEAST_IN_OUTAGE = 0.25;

/** Rejects when a thread does. */
export async function check(
  plan: CheckPlan,
  threads: readonly CheckThread[],
  options: CheckOptions = {},
): Promise<Checking> {
  const exercise = exerciseOf(plan.exercise);
  if (!exercise) throw new Error(`There is no exercise called ${plan.exercise}.`);
  return new Check(fitted(exercise, plan.program), plan, threads, options).result();
}

class Check {
  private now: Checking;
  /** The seeds that have been run, and those of them with hardly any answer. */
  private done = 0;
  private readonly silent: RunTo[] = [];
  private doubt: { says: string; run: RunTo } | null = null;
  private weakness = '';
  private readonly exercise: Exercise;
  private readonly aim: Aim;
  private readonly leftOut: string;
  private readonly options: CheckOptions;
  private readonly run: RunJobs;

  constructor(
    exercise: Exercise,
    { program, without }: CheckPlan,
    threads: readonly CheckThread[],
    options: CheckOptions,
  ) {
    const { firstSeed = 1, seeds: length = exercise.seeds, isStopped = () => false } = options;
    this.exercise = exercise;
    this.aim = aimOf(exercise, without);
    this.leftOut = [leftOutText(exercise, without), waitText(program), limitsText(exercise, program)]
      .filter(Boolean)
      .join(' ');
    this.options = options;
    this.run = (jobs, take) => {
      const takeWithWarnings: typeof take = (answer, index) => {
        this.now = { ...this.now, warnings: distinctWarnings([...this.now.warnings, ...answer.warnings]) };
        return take(answer, index);
      };
      return inOrder(threads, jobs, takeWithWarnings, isStopped);
    };
    this.now = {
      phase: 'calm',
      verdict: 'open',
      says: '',
      firstSeed,
      seeds: Array.from({ length }, () => 'waits'),
      trials: Array.from({ length }, () => null),
      figures: [],
      tried: {},
      extent: NO_EXTENT,
      failure: null,
      drawnFaults: 0,
      gone: 0,
      warnings: [],
    };
  }

  async result(): Promise<Checking> {
    await this.tryBaseline();
    if (!this.now.failure) await this.tryKept();
    if (!this.now.failure) await this.trySeeds();
    if (!this.now.failure && this.exercise.isByMajority) await this.tryOutages();
    const found = this.now.failure;
    if (found && found.inputs.length > 0) {
      this.tell({ phase: 'shrinking' });
      const moves = this.now.seeds.includes('failed') ? drawMoves(this.aim, found.seed) : null;
      await shrinkFailure(found, moves, this.run, (failure) => {
        this.tell({ failure, says: failure.says });
      });
    }
    // Code that fails without a fault would fail in nearly all seeds.
    if (found && this.options.runsAll && (found.inputs.length > 0 || this.done > 0)) await this.trySeeds();
    this.tell({ phase: 'done', ...(!found && this.verdict()) });
    return this.now;
  }

  private tell(change: Partial<Checking>): void {
    this.now = { ...this.now, ...change };
    this.options.onChange?.(this.now);
  }

  private async tryBaseline(): Promise<void> {
    this.tell({ says: 'Running without faults…' });
    await this.run([{ seed: 1, inputs: [], isBaseline: true }], ({ figures, failure, doubt, trial, end }) => {
      if (doubt) this.doubt = { says: `Without faults: ${doubt}`, run: { ...trial, ...end } };
      this.tell({ figures, ...(failure && failed(failure)) });
      return true;
    });
  }

  private async tryKept(): Promise<void> {
    const jobs = (this.options.kept ?? []).map(({ seed, inputs }) => ({ seed, inputs }));
    if (jobs.length > 0) this.tell({ phase: 'kept', says: 'Trying the earlier failures…' });
    await this.run(jobs, ({ failure, doubt, trial, end }) => {
      if (doubt) this.doubt ??= { says: `Seed ${trial.seed}: ${doubt}`, run: { ...trial, ...end } };
      this.tell(failure ? failed(failure) : { gone: this.now.gone + (doubt ? 0 : 1) });
      return failure !== null;
    });
  }

  /** Up to the first failure of the check; after that, all that are left. */
  private async trySeeds(): Promise<void> {
    const { firstSeed, seeds, failure: known } = this.now;
    const progress = (): Partial<Checking> =>
      known ? {} : { says: `${this.done} of ${counted(seeds.length, 'run')}…` };
    this.tell({ phase: 'seeds', ...progress() });
    const jobs = seeds.map((_, index) => ({ seed: firstSeed + index })).slice(this.done);
    await this.run(jobs, ({ trial, failure, doubt, answered, end, extent }) => {
      const index = this.done++;
      const first = known ? null : failure;
      if (answered < LEAST_ANSWERED) this.silent.push({ ...trial, ...end });
      if (doubt) this.doubt ??= { says: `Seed ${trial.seed}: ${doubt}`, run: { ...trial, ...end } };
      this.tell({
        seeds: this.now.seeds.with(index, failure ? 'failed' : doubt ? 'unsure' : 'held'),
        trials: this.now.trials.with(index, trial),
        tried: withTried(this.now.tried, trial.inputs),
        extent: joinedExtent(this.now.extent, extent),
        ...(first ? failed(first) : progress()),
      });
      return first !== null;
    });
  }

  /** Code that keeps all data on one node never gives a wrong answer, so no seed tells of it. */
  private async tryOutages(): Promise<void> {
    await this.run(outagesOf(this.aim), ({ trial, failure, answered }) => {
      const [{ action, target }] = trial.inputs;
      this.tell({ tried: withTried(this.now.tried, trial.inputs), ...(failure && failed(failure)) });
      if (!failure && answered < LEAST_IN_OUTAGE)
        this.weakness = ` But with ${target} ${action === 'crash' ? 'down' : 'paused'}, only ${Math.round(100 * answered)} % of the requests succeeded. A majority should be enough.`;
      return failure !== null || this.weakness !== '';
    });
  }

  private verdict(): Pick<Checking, 'verdict' | 'says' | 'doubted'> {
    const { done, silent, now } = this;
    const runs = counted(now.seeds.length, 'run');
    if (done < now.seeds.length) return { verdict: 'open', says: `Stopped after ${done} of ${runs}.` };
    if (this.doubt)
      return {
        verdict: 'unsure',
        says: `Inconclusive after ${runs}. ${this.doubt.says}`,
        doubted: this.doubt.run,
      };
    // A storm can silence right code too, but only every second seed is one.
    const note = silent.length > 0 ? ` In ${silent.length} of them, hardly any request succeeded.` : '';
    if (silent.length > done / 2)
      return { verdict: 'unsure', says: `Inconclusive after ${runs}.${note}`, doubted: silent[0] };
    const says = `No failure in ${runs}.${note}${this.weakness} ${this.leftOut}`;
    return { verdict: 'passed', says: says.trimEnd() };
  }
}

function failed(failure: Failure): Partial<Checking> {
  return { verdict: 'failed', says: failure.says, failure, drawnFaults: faultsAmong(failure.inputs).length };
}
