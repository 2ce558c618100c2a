/**
 * Operations on a run that take longer than one time slice. The worker reads its messages between slices. `runTo` is
 * interrupted by any request that moves the run. A change of the input log is completed first, and such requests wait.
 */
import type {
  Divergence,
  LogChangeResult,
  MoveResult,
  RunToResult,
  RequestType,
  RunId,
} from '../protocol/messages';
import { checkpointAtTime } from '../run/history/checkpoints';
import { firstDifferenceUs } from '../run/history/difference';
import { compareRuns, type ComparedRun } from '../run/steering/divergence';
import { editLog, type LogEdit } from '../run/steering/edits';
import { EditProblem, type InputLog } from '../run/shared/log';
import { startRunUntil, type RunUntilProgress, type StopCondition } from '../run/steering/until';
import type { HostedRun } from './hosted-run';
import { applyEditedLog } from '../run/steering/apply-edited-log';
import { SHOWN_EVERY_MS, SLICE_MS } from './slices';

export interface LongTaskOptions {
  clockMs: () => number;
  /** Calls back after the worker has read its messages. */
  later: (action: () => void) => void;
  isOpen: (run: HostedRun) => boolean;
  /** Sends a frame of a run. */
  show: (run: HostedRun) => void;
}

/** The computing time for events beyond the playhead after a change of the log. */
const AHEAD_MS = 600;

export class LongTasks {
  private readonly options: LongTaskOptions;
  /** Runs that are running until a condition. Removing a run from this map stops it. */
  private readonly activeSearches = new Map<RunId, symbol>();
  /** Runs whose log is being changed, each with a promise that resolves when the change is done. */
  private readonly changes = new Map<RunId, Promise<unknown>>();

  constructor(options: LongTaskOptions) {
    this.options = options;
  }

  /** Stops a run that is running until a condition. */
  stop(run: RunId): void {
    this.activeSearches.delete(run);
  }

  /** Interrupts a `runTo` if the request moves or stops the run. Returns the change to wait for, or null. */
  beforeRequest(run: RunId, type: RequestType, moves: boolean): Promise<unknown> | null {
    if (moves || type === 'stop') this.stop(run);
    return moves ? (this.changes.get(run) ?? null) : null;
  }

  /** Runs until a condition is met. If this does not happen in time, the run returns to where it was. */
  async runTo(run: HostedRun, until: StopCondition, withinUs: number): Promise<RunToResult> {
    if (!Number.isFinite(withinUs) || (until.kind === 'time' && !Number.isFinite(until.us))) {
      throw new EditProblem('There is no such moment.');
    }
    const { session } = run;
    const { us, events } = run.position;
    const { headUs } = session.branch;
    run.noteJump();
    const search = startRunUntil(session, until, us + withinUs);
    const token = Symbol('journey');
    this.activeSearches.set(run.id, token);
    let progress: RunUntilProgress = { state: 'going' };
    await this.runInSlices(
      run,
      () => {
        progress = search.goOn(SLICE_MS, this.options.clockMs);
        return progress.state !== 'going';
      },
      () => this.activeSearches.get(run.id) !== token,
    );
    this.activeSearches.delete(run.id);
    const { state, says } = outcomeOf(progress);
    if (state === 'missed') session.rewindAndTruncate(events, us, headUs);
    run.noteJump();
    run.resendMarks();
    this.options.show(run);
    return { position: run.position, outcome: state, says };
  }

  /** Changes the log by an edit. */
  edit(run: HostedRun, edit: LogEdit): Promise<LogChangeResult> {
    return this.changeTo(run, editLog(run.session.log, edit));
  }

  /** Replaces the log. The playhead stays where it is. */
  changeTo(run: HostedRun, log: InputLog): Promise<LogChangeResult> {
    return this.blockRequestsDuring(run, this.change(run, log));
  }

  /** Moves the run to the head of another branch. */
  switchBranch(run: HostedRun, branch: string): Promise<MoveResult> {
    if (!run.session.log.branches.some(({ id }) => id === branch)) throw unknownBranchError(branch);
    return this.blockRequestsDuring(run, this.enter(run, branch));
  }

  private async enter(run: HostedRun, branch: string): Promise<MoveResult> {
    const { session } = run;
    const headUs = session.enterBranch(branch);
    run.noteJump();
    await this.runInSlices(run, () => session.advance(headUs, SLICE_MS));
    run.noteJump();
    this.options.show(run);
    return { position: run.position, moved: true };
  }

  /** Other requests for a run wait until its change is done. */
  private blockRequestsDuring<T>(run: HostedRun, change: Promise<T>): Promise<T> {
    const settled = change.then(
      () => undefined,
      () => undefined,
    );
    this.changes.set(run.id, settled);
    void settled.then(() => {
      if (this.changes.get(run.id) === settled) this.changes.delete(run.id);
    });
    return change;
  }

  private async change(run: HostedRun, log: InputLog): Promise<LogChangeResult> {
    const { session } = run;
    const before = session.log;
    const { inputs } = session.branch;
    const untilUs = applyEditedLog(session, log);
    // Earlier ticks must not move the run further.
    run.noteJump();
    if (untilUs > session.playheadUs) await this.runInSlices(run, () => session.advance(untilUs, SLICE_MS));
    if (firstDifferenceUs(inputs, session.branch.inputs) < session.branch.headUs) await this.lookAhead(run);
    run.noteJump();
    run.resendMarks();
    this.options.show(run);
    return { before, log: session.log, position: run.position };
  }

  /** Runs the rest of the branch again, so that the timeline shows it, as far as the time limit allows. */
  private async lookAhead(run: HostedRun): Promise<void> {
    const { session } = run;
    const { headUs } = session.branch;
    const { us, events } = run.position;
    if (headUs <= us) return;
    const { clockMs } = this.options;
    const startMs = clockMs();
    await this.runInSlices(
      run,
      () => session.advance(headUs, SLICE_MS) || clockMs() - startMs > AHEAD_MS,
      () => false,
      false,
    );
    session.returnTo(events, us);
  }

  /** Finds the first difference between another branch and the one on screen. */
  async diverge(run: HostedRun, branch: string): Promise<Divergence> {
    const { session } = run;
    const other = session.log.branches.find(({ id }) => id === branch);
    if (!other) throw unknownBranchError(branch);
    const { inputs, headUs } = session.branch;
    const differsUs = firstDifferenceUs(inputs, other.inputs);
    if (differsUs === Infinity) return { first: null, effect: null };
    const { model } = session;
    const from = checkpointAtTime(session.kept, differsUs - 1);
    const [here, there] = [inputs, other.inputs].map((one): ComparedRun => ({ model, from, inputs: one }));
    return this.compare(run, here, there, Math.min(headUs, other.headUs));
  }

  /** Finds the first difference between another run and the one on screen, as far as both have been run. */
  divergeFrom(run: HostedRun, beside: HostedRun): Promise<Divergence> {
    const [here, there] = [run.session, beside.session].map(({ model, kept, branch }): ComparedRun => ({
      model,
      from: kept[0],
      inputs: branch.inputs,
    }));
    return this.compare(run, here, there, Math.min(run.session.branch.headUs, beside.session.branch.headUs));
  }

  private async compare(
    run: HostedRun,
    here: ComparedRun,
    there: ComparedRun,
    untilUs: number,
  ): Promise<Divergence> {
    const comparison = compareRuns(here, there, untilUs);
    const found: Divergence[] = [];
    await this.runInSlices(
      run,
      () => {
        const answer = comparison.goOn(SLICE_MS, this.options.clockMs);
        if (answer) found.push(answer);
        return answer !== null;
      },
      () => false,
      false,
    );
    return found.at(0) ?? { first: null, effect: null };
  }

  /** Runs a task in slices until it is done or no longer wanted. */
  private runInSlices(
    run: HostedRun,
    slice: () => boolean,
    isCancelled = (): boolean => false,
    sendsFrames = true,
  ): Promise<void> {
    const { clockMs, later, isOpen, show } = this.options;
    let shownAtMs = clockMs();
    return new Promise((resolve, reject) => {
      const next = (): void => {
        try {
          if (!isOpen(run) || isCancelled() || run.catchStop(slice, true)) {
            resolve();
            return;
          }
          if (sendsFrames && clockMs() - shownAtMs >= SHOWN_EVERY_MS) {
            shownAtMs = clockMs();
            show(run);
          }
          later(next);
        } catch (error) {
          reject(error instanceof Error ? error : new Error(String(error)));
        }
      };
      next();
    });
  }
}

function unknownBranchError(id: string): EditProblem {
  return new EditProblem(`There is no branch called ${id}.`);
}

function outcomeOf(progress: RunUntilProgress): { state: RunToResult['outcome']; says: string } {
  if (progress.state === 'going') return { state: 'stopped', says: '' };
  return { state: progress.state, says: progress.state === 'there' ? progress.says : '' };
}
