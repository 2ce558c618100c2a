/**
 * The worker's message handler. It owns the open runs, dispatches the page's requests, and advances runs on ticks. All
 * work is done in short time slices, so that the worker stays responsive.
 */
import { RunStopped } from '../kernel/events/stopped';
import { PROTOCOL_VERSION } from '../protocol/messages';
import type {
  ActionResult,
  ResponseOf,
  MoveResult,
  RunDescription,
  Position,
  RequestMessage,
  RequestType,
  RunId,
  ToWorker,
} from '../protocol/messages';
import { machinesOf } from '../run/cards/summaries';
import { seekStored } from '../run/stored-position';
import { EditProblem } from '../run/shared/log';
import { allWindows, wholeRunSignals } from '../run/metrics/whole-run';
import { ScenarioProblem } from '../scenario/model/build';
import { formatInput } from '../scenario/text/words';
import { buffersOf } from '../frames/frame';
import { handleForecast } from './forecast';
import { handleChartQuery } from './glances';
import type { HostOptions } from './host-options';
import { createJobHandler } from './jobs';
import { awaitCode, NotLoaded } from '../frames/loading';
import type { LongTasks } from './long-tasks';
import { describeRun } from '../frames/opened';
import { RequestQueue, loadForRequest, MODULES } from './parts';
import { handleQuery } from './queries';
import { requireFinite, messageOf, Rejected } from './rejected';
import { HostedRun } from './hosted-run';
import { SHOWN_EVERY_MS, SLICE_MS } from './slices';
import type { Tasks } from './tasks';

/** Requests that handle events of the run. When one of them throws, the run is broken. Other requests only read. */
const MUTATING_REQUESTS: ReadonlySet<RequestType> = new Set<RequestType>([
  'open',
  'step',
  'protocolStep',
  'seek',
  'runUntil',
  'act',
  'meddle',
  'switchBranch',
  'runTo',
  'editLog',
  'setLog',
]);

/** The simulated time that is searched for the next meaningful event. */
const STEP_SEARCH_LIMIT_US = 600_000_000;

/** Errors that tell the user why a request was rejected. They leave the run as it was. */
const REJECTIONS = [Rejected, NotLoaded, ScenarioProblem, EditProblem, RunStopped];

type RunRequest = Exclude<
  RequestMessage,
  { type: 'open' | 'close' | 'stop' | 'prepare' | 'readFile' | 'job' | 'task' }
>;

export class Host {
  private readonly options: HostOptions;
  private readonly runs = new Map<RunId, HostedRun>();
  private readonly labs = new Map<RunId, string>();
  private readonly queue = new RequestQueue();
  private readonly doJob: ReturnType<typeof createJobHandler>;
  /** Created with the first of their requests. */
  private tasks: Tasks | null = null;
  private longTasks: LongTasks | null = null;
  /** Runs that have received a tick and not yet sent its frame. */
  private readonly waiting = new Set<RunId>();
  private working = false;

  constructor(options: HostOptions) {
    this.options = options;
    this.doJob = createJobHandler(options);
    options.post({ type: 'ready', version: PROTOCOL_VERSION });
  }

  receive(message: ToWorker): void {
    if (message.type !== 'tick' && message.type !== 'follow') {
      void this.respond(message);
      return;
    }
    const run = this.runs.get(message.run);
    if (!run) return;
    if (message.type === 'follow') run.follow(message);
    else {
      if (message.elapsedMs > 0) this.longTasks?.stop(run.id);
      run.tick(message);
    }
    this.waiting.add(message.run);
    this.work();
  }

  /** Continues runs in slices and reads messages in between. A frame is sent when a run has reached its target. */
  private work(): void {
    if (this.working) return;
    this.working = true;
    const round = (): void => {
      for (const id of [...this.waiting]) this.workOn(id);
      if (this.waiting.size > 0) this.options.later(round);
      else this.working = false;
    };
    round();
  }

  private workOn(id: RunId): void {
    const run = this.runs.get(id);
    try {
      if (run && !run.runSlice()) return;
      if (run?.behind !== true) this.waiting.delete(id);
      if (run) this.sendFrame(run);
    } catch (error) {
      this.waiting.delete(id);
      this.options.post({ type: 'failed', run: id, problem: messageOf(error) });
    }
  }

  private readonly reportLoading = (loading: boolean): void => {
    this.options.post({ type: 'loading', loading });
  };

  private sendFrame(run: HostedRun): void {
    const frame = run.frame();
    this.options.post(frame, [frame.messages.buffer, frame.links.buffer]);
  }

  private async respond(message: RequestMessage): Promise<void> {
    const { request } = message;
    try {
      const turn = this.queue.enqueue(loadForRequest(message, this.reportLoading));
      if (turn) await turn;
      // After each wait another request may have started a change.
      const moves = MUTATING_REQUESTS.has(message.type);
      for (let first; (first = this.longTasks?.beforeRequest(message.run, message.type, moves));) await first;
      const value = await this.handle(message);
      this.options.post({ type: 'answer', request, ok: true, value }, buffersOf(value));
    } catch (error) {
      const rejected = REJECTIONS.some((kind) => error instanceof kind);
      const fatal = MUTATING_REQUESTS.has(message.type) && !rejected;
      const missing = error instanceof NotLoaded;
      const path = error instanceof ScenarioProblem ? error.path : undefined;
      const problem = messageOf(error);
      this.options.post({ type: 'answer', request, ok: false, problem, fatal, missing, path });
    }
  }

  private handle(message: RequestMessage): ResponseOf<RequestType> | Promise<ResponseOf<RequestType>> {
    switch (message.type) {
      case 'open':
        return this.open(message);
      case 'close':
        this.runs.delete(this.run(message.run).id);
        return null;
      case 'stop':
      case 'prepare':
        return null;
      case 'job':
        return this.doJob(message);
      case 'readFile':
        return MODULES.readFile.code.read(message);
      case 'task':
        this.tasks ??= new MODULES.tasks.code.Tasks(this.options);
        return this.tasks.answer(message);
      default:
        return this.handleForRun(message);
    }
  }

  private handleForRun(message: RunRequest): ResponseOf<RequestType> | Promise<ResponseOf<RequestType>> {
    const run = this.run(message.run);
    const { session } = run;
    switch (message.type) {
      case 'step':
        return this.step(run, message);
      case 'protocolStep':
      case 'meddle':
        return { ...MODULES.steps.code.handleStepRequest(run, message), ...this.moved(run, true) };
      case 'narrateStep':
        return MODULES.steps.code.narrateStep(session, message.size, message.follows);
      case 'seek':
        return this.seek(run, message);
      case 'runUntil':
        return this.runUntil(run, requireFinite(message.us));
      case 'act':
        return this.act(run, message);
      case 'switchBranch':
        return this.getLongTasks().switchBranch(run, message.branch);
      case 'runTo':
        return this.getLongTasks().runTo(run, message.until, run.clampDuration(message.withinUs));
      case 'still':
        return MODULES.stills.code.renderStill(run, message, this.reportLoading);
      case 'details':
        return MODULES.details.code.detailsOf(session, message, this.reportLoading, run.screen);
      case 'editLog':
        return this.getLongTasks().edit(run, message.edit);
      case 'setLog':
        return this.getLongTasks().changeTo(run, message.log);
      case 'diverge':
        return this.getLongTasks().diverge(run, message.branch);
      case 'divergeFrom':
        return this.getLongTasks().divergeFrom(run, this.run(message.beside));
      case 'charts':
      case 'row':
      case 'glances':
        return handleChartQuery(session, message);
      case 'chartContext':
        run.setChartContext(message.context);
        return null;
      case 'signals':
        return message.per === 'run'
          ? [wholeRunSignals(session, message.scope)]
          : allWindows(session, message.scope);
      case 'forecast':
        return handleForecast(session, message, this.options.clockMs);
      case 'lessonStep':
      case 'ghost':
        return MODULES.lesson.code.handleLessonRequest(run, message, this.options.post);
      case 'summary':
        return this.summary(run);
      case 'judge':
        return this.judge(run, message);
      default:
        return handleQuery(run, message);
    }
  }

  private getLongTasks(): LongTasks {
    this.longTasks ??= new MODULES.longTasks.code.LongTasks({
      ...this.options,
      isOpen: (run) => this.runs.get(run.id) === run,
      show: (run) => {
        this.sendFrame(run);
      },
    });
    return this.longTasks;
  }

  private run(id: RunId): HostedRun {
    const run = this.runs.get(id);
    if (!run) throw new Rejected('That run is not open any more.');
    return run;
  }

  private async open(message: RequestMessage & { type: 'open' }): Promise<RunDescription> {
    const show = (): void => {
      if (this.runs.get(message.run) === run) this.sendFrame(run);
    };
    const run: HostedRun = new HostedRun(message.run, message.spec, this.options.clockMs, this.runs, show);
    const { session } = run;
    this.runs.set(message.run, run);
    this.labs.set(message.run, message.lab);
    const initialStates = session.sim.world.nodes.map(
      (node) => machinesOf(session.sim, node).at(0)?.mode ?? '',
    );
    if (message.at) await this.restorePosition(run, message.at);
    run.noteJump();
    return describeRun(session.model, initialStates);
  }

  private summary({ id, session }: HostedRun): ResponseOf<'summary'> {
    const inputs = session.branch.inputs.filter(({ muted }) => !muted).map(formatInput);
    return MODULES.view.code.summarise(session, this.labs.get(id) ?? '', inputs);
  }

  private act({ session }: HostedRun, message: RequestMessage & { type: 'act' }): ActionResult {
    const before = session.log;
    const { forked } = session.act(message);
    return { before, log: session.log, forked };
  }

  private seek(run: HostedRun, { us, events, isStored }: RequestMessage & { type: 'seek' }): MoveResult {
    run.seek(requireFinite(us), events === undefined ? undefined : requireFinite(events), isStored);
    return this.moved(run, true);
  }

  private moved(run: HostedRun, moved: boolean): MoveResult {
    run.noteJump();
    this.sendFrame(run);
    return { position: run.position, moved };
  }

  private async step(run: HostedRun, message: RequestMessage & { type: 'step' }): Promise<MoveResult> {
    const { session } = run;
    const { grain, back, focus } = message;
    if (grain === 'event') return this.moved(run, run.stepEvent(back));
    if (back) return this.moved(run, session.stepMeaningfulBack(focus));
    // The next such event may be far away, or never come. So other requests are handled during the search, and a
    // search without a result changes nothing.
    const { position, outcome } = await this.getLongTasks().runTo(
      run,
      { kind: 'meaningful', node: focus },
      run.clampDuration(STEP_SEARCH_LIMIT_US),
    );
    return { position, moved: outcome !== 'missed' };
  }

  /**
   * Moves a run to its saved position while it is being opened. This may take long, and the page may close the run in
   * the meantime.
   */
  private async restorePosition(run: HostedRun, at: Position): Promise<void> {
    const { session } = run;
    const heartbeat = (): void => {
      this.options.post({ type: 'busy', run: run.id });
    };
    try {
      if (!(await this.advanceInSlices(run, requireFinite(at.us), heartbeat)))
        throw new Rejected('it was stopped on its way.');
      seekStored(session, session.playheadUs, at.events);
    } catch (error) {
      this.runs.delete(run.id);
      throw error;
    }
  }

  /** Fast-forwards to a time. Other requests are handled in between. */
  private async runUntil(run: HostedRun, us: number): Promise<MoveResult> {
    const show = (): void => {
      this.sendFrame(run);
    };
    // The run only moves forward here; `seek` moves it back.
    const targetUs = Math.max(us, run.session.playheadUs);
    if (await this.advanceInSlices(run, targetUs, show)) return this.moved(run, true);
    return { position: run.position, moved: false };
  }

  /**
   * Runs in slices until a time.
   * @param onProgress called at intervals
   * @returns false when the run was closed in the meantime
   */
  private advanceInSlices(run: HostedRun, us: number, onProgress: () => void): Promise<boolean> {
    const { clockMs, later } = this.options;
    let shownAtMs = clockMs();
    return new Promise((resolve, reject) => {
      const slice = (): void => {
        try {
          if (this.runs.get(run.id) !== run) resolve(false);
          else if (run.catchStop(() => run.session.advance(run.clampTime(us), SLICE_MS), true)) resolve(true);
          else {
            if (clockMs() - shownAtMs >= SHOWN_EVERY_MS) {
              shownAtMs = clockMs();
              onProgress();
            }
            later(slice);
          }
        } catch (error) {
          reject(error instanceof Error ? error : new Error(String(error)));
        }
      };
      slice();
    });
  }

  private async judge(
    run: HostedRun,
    message: RequestMessage & { type: 'judge' },
  ): Promise<{ held: boolean; says: string }> {
    const claims = await awaitCode(this.options.loadClaims(message.lab), this.reportLoading);
    if (!Object.hasOwn(claims, message.experiment))
      throw new Rejected(`There is no claim for ${message.experiment}.`);
    const beside = message.beside === null ? run : this.run(message.beside);
    const stopped = run.stopped ?? beside.stopped;
    if (stopped !== null) throw new Rejected(stopped);
    const { runViewOf: viewOf } = MODULES.view.code;
    return claims[message.experiment](viewOf(run.session), viewOf(beside.session));
  }
}
