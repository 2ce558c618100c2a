/** Controls the run on screen through the worker: opening, playback, seeking, user actions and crash recovery. */
import type {
  ActionRequest,
  ResponseOf,
  Frame,
  Requests,
  RequestType,
  RunId,
  RunSpec,
} from '../../../protocol/messages';
import { createLog } from '../../../run/shared/log';
import type { Lab } from '../../../scenario/lab/types';
import { forPrograms, loadForPrograms } from '../programs/load';
import { isMissingCode, WorkerClient } from './client';
import { divertInputs } from './divert-settings';
import { PinnedRun } from './pinned-run';
import { FrameBus } from './frame-bus';
import { recordUndoStep, recordLeavingLab } from './history';
import { labelOf } from './naming';
import { PlaybackMachine } from './playback';
import { type RunStart, resumePointOf, defaultStartOf } from './run-position';
import { reportMissingCode, reportRejection } from './rejection';
import { currentKnobs, notify, storeLog, useLab, type ResumePoint } from './store';
import { RestartLimit } from './restart-limit';
import { Snapshots } from './snapshots';
import { clampSpeed, TickPlan } from './tick-plan';
import { Ticker } from './ticker';
import { reportLoading, loadWithRetry } from './load-with-retry';
import {
  chooseLab,
  clearRun,
  countWorkerRestart,
  leavePreviousRun,
  showFailure,
  showOpenedRun,
  storePlayback,
  storePosition,
  storeSpeed,
} from './store-actions';

export class RunController {
  readonly frames = new FrameBus();
  readonly snapshots = new Snapshots(this.frames);
  readonly pinnedRun = new PinnedRun();
  /** Set during a *Why?* replay: it returns to the position before the replay, and must precede any action. */
  leaveReplay: (() => Promise<void>) | null = null;
  private client: WorkerClient | null = null;
  private runs = 0;
  private leaveCount = 0;
  private run: RunId = 0;
  private generation = 0;
  private readonly playback = new PlaybackMachine(storePlayback);
  private readonly ticker: Ticker = new Ticker(this);
  private restartLimit = new RestartLimit();
  private seekTo: Requests['seek']['ask'] | null = null;
  private readonly tickPlan = new TickPlan();
  /** The run that is being opened in place of the one on screen. */
  private opening: RunId | null = null;
  private openingSpec: RunSpec | null = null;
  /** The run is fast-forwarding or jumping to another time. */
  private isSeeking = false;

  get playing(): boolean {
    return this.playback.value === 'running';
  }

  /** Tells whether a tick has been sent that no frame has answered yet. */
  get ticking(): boolean {
    return this.client?.ticking === true;
  }

  /** The number of requests so far; null while one is pending. */
  get settledRequests(): number | null {
    return this.client?.settledRequests ?? null;
  }

  /** Starts the worker, so that it loads at the same time as the lab. */
  prepare(): WorkerClient {
    return (this.client ??= this.createClient());
  }

  /**
   * Opens a lab: paused at `start`, or else playing its default run with `knobs`.
   * @returns whether it was opened at `start`
   */
  async openLab(labId: string, lab: Lab, start: RunStart | null = null, knobs = {}): Promise<boolean> {
    this.leave();
    chooseLab(labId, lab);
    if (start) {
      const { runs, leaveCount } = this;
      const opened = await this.open({ playing: false, ...start });
      if (opened || this.runs > runs + 1 || this.leaveCount > leaveCount) return opened;
      showFailure(null);
    }
    await this.open(defaultStartOf(lab, knobs));
    return false;
  }

  /** Ends the run on screen, so that nothing of it is visible while another lab is loading. */
  leave(): void {
    this.leaveCount++;
    if (this.client?.watchdog?.isBlocked) {
      this.client.close();
      this.client = null;
    }
    this.playback.send({ type: 'pause' });
    recordLeavingLab(this.resumePoint());
    this.stopOpening();
    this.opening = null;
    if (this.run > 0) this.closeRun(this.run);
    this.run = 0;
    this.restartLimit = new RestartLimit();
    this.frames.clear();
    this.snapshots.clear();
    clearRun();
  }

  /** Replaces the run on screen, and returns whether that worked. If the worker rejects it, the old run stays. */
  async open(start: RunStart): Promise<boolean> {
    const { spec, at = null, playing = true, name = null, placed, ahead, onOpen } = start;
    const run = ahead?.run ?? ++this.runs;
    const wasPlaying = this.playing;
    this.stopOpening();
    this.opening = run;
    this.openingSpec = spec;
    this.playback.send({ type: 'open' });
    if (spec.scenario.programs) {
      const alarm = (await loadWithRetry('The simulator', loadForPrograms)).alarmOf(spec.scenario);
      if (this.opening !== run) return false;
      if (alarm !== null) {
        this.fail(alarm);
        return false;
      }
    }
    try {
      const params = { lab: useLab.getState().labId, spec, at };
      const opened = await loadWithRetry(
        'The simulator',
        () => ahead?.opened ?? this.prepare().request('open', run, params),
        // If another run is on screen, the page is not empty.
        (error) => isMissingCode(error) && this.run === 0 && this.opening === run,
      );
      // Meanwhile the user has asked for another run.
      if (this.opening !== run) return false;
      const before = this.run;
      this.opening = null;
      this.run = run;
      this.generation = 0;
      this.tickPlan.alarm = null;
      this.frames.clear();
      this.snapshots.clear();
      showOpenedRun(spec, opened, at, onOpen?.());
      if (before > 0) this.closeRun(before);
      this.playback.send({ type: 'opened', playing });
      this.ticker.start();
      this.tick(0);
      return true;
    } catch (error) {
      if (this.opening === run) {
        this.opening = null;
        this.playback.send({ type: 'opened', playing: wasPlaying });
        this.ticker.start();
        reportRejection(error, name === null ? '' : `${name} was not opened: `, placed);
      }
      return false;
    }
  }

  /** Like `open`, but undo returns to the previous run. `words` labels the undo step. */
  async openUndoable(words: string, start: RunStart, point = this.resumePoint()): Promise<boolean> {
    if (!(await this.open(start))) return false;
    if (point?.trial?.beside) this.closeRun(point.trial.beside.run);
    leavePreviousRun();
    if (point) recordUndoStep({ words, log: point.spec.log, place: point });
    return true;
  }

  /** Cancels the opening of a run, which may take long. The previous run stays. */
  stopOpening(): void {
    if (this.opening !== null) void this.client?.request('close', this.opening, {}).catch(() => undefined);
  }

  private createClient(): WorkerClient {
    const client = new WorkerClient({
      onFrame: this.onFrame.bind(this),
      onBroken: (problem) => {
        this.client = null;
        const hung = this.opening === null ? useLab.getState().lab : this.openingSpec;
        if (hung && forPrograms.noteHung?.(hung.scenario, problem)) this.fail(problem);
        else if (client.loaded) this.replaceWorker(problem);
      },
      onLoading: reportLoading,
    });
    return client;
  }

  private fail(failure: string): void {
    this.playback.send({ type: 'fail' });
    showFailure(failure);
  }

  /** Replaces a worker that has failed or hangs. The new worker continues the run at its position. */
  private replaceWorker(problem: string): void {
    const point = this.resumePoint();
    if (!this.restartLimit.allowsRestart(performance.now()) || !point) {
      this.fail(
        `The simulation stopped (${problem.replace(/\.$/, '')}): open it again, or use another browser.`,
      );
      return;
    }
    this.run = 0;
    void this.open({ spec: point.spec, at: point.position, playing: this.playing }).then((opened) => {
      if (!opened) return;
      countWorkerRestart();
      notify(`The simulation had to be restarted (${problem}) and is back where it was.`, 'warn');
    });
  }

  /** The position of the run on screen, from which it can be continued later. */
  resumePoint(): ResumePoint | null {
    return resumePointOf(useLab.getState(), this.frames.latest);
  }

  play(): void {
    this.playback.send({ type: 'play' });
    this.ticker.start();
  }

  pause(): void {
    const wasPlaying = this.playing;
    this.playback.send({ type: 'pause' });
    this.snapshots.flush();
    storePosition(this.frames.latest);
    // The last frame may have been no snapshot.
    if (wasPlaying) this.tick(0);
  }

  togglePlay(): void {
    if (this.isSeeking) void this.tryRequest('stop', {});
    else if (this.playing) this.pause();
    else this.play();
  }

  /** @param hasChosenSpeed even the lab's own speed then replaces the pace of a lesson step */
  setSpeed(speed: number, hasChosenSpeed = false): void {
    storeSpeed(clampSpeed(speed), hasChosenSpeed);
  }

  /** Advances the run by real time. With 0 the run only sends its current state. */
  tick(elapsedMs: number): void {
    const plan = this.tickPlan.next(this.frames.latest, this.snapshots.isWanted);
    if (this.run > 0) this.client?.tick({ run: this.run, elapsedMs, ...plan });
  }

  private onFrame(frame: Frame): void {
    if (this.pinnedRun.acceptFrame(frame) || frame.run !== this.run || frame.generation < this.generation)
      return;
    const jumped = frame.generation > this.generation;
    this.generation = frame.generation;
    this.frames.emit(frame);
    const goesOn = this.playing && frame.stopped === null;
    this.pinnedRun.follow(this.client, frame, goesOn);
    if (frame.isSnapshot) this.snapshots.show(frame, goesOn && !jumped);
    if (this.playing && !goesOn) this.playback.send({ type: 'pause' });
    this.tickPlan.noteFrame(frame);
  }

  /** Calls back when the playhead reaches a time; no tick jumps over it. A later call or another run cancels it. */
  callAt(atUs: number, action: () => void): void {
    this.tickPlan.alarm = { atUs, action };
  }

  /** @returns tells whether a jump has begun since this call. An answer that comes after one must not undo it. */
  watchForJump(): () => boolean {
    return this.playback.watchForJump();
  }

  /** Goes to a time, or to the moment after a number of events. During a jump, only the latest request is kept. */
  async seek(us: number, events?: number, isStored?: boolean): Promise<void> {
    const busy = this.seekTo !== null;
    this.seekTo = { us: Math.max(0, Math.round(us)), events, isStored };
    if (busy) return;
    this.playback.send({ type: 'seek' });
    while (this.seekTo !== null) {
      const target: Requests['seek']['ask'] = this.seekTo;
      await this.request('seek', target);
      if (this.seekTo === target) this.seekTo = null;
    }
    this.playback.send({ type: 'sought' });
  }

  /** Fast-forwards to a time. The page stays responsive. */
  async runUntil(us: number): Promise<void> {
    await this.requestSeek('runUntil', { us }, false);
  }

  /** Sends a request that moves the run to another time. With `resumes`, a playing run continues from there. */
  async requestSeek<T extends RequestType>(
    type: T,
    params: Requests[T]['ask'],
    resumes = true,
  ): Promise<ResponseOf<T> | null> {
    const wasPlaying = this.playing;
    this.playback.send({ type: 'seek' });
    this.isSeeking = true;
    const response = await this.request(type, params);
    this.isSeeking = false;
    this.playback.send({ type: 'sought' });
    if (resumes && wasPlaying) this.play();
    return response;
  }

  /** Goes to the end of what has been simulated, and continues from there. */
  async goLive(): Promise<void> {
    await this.seek(useLab.getState().headUs);
    this.play();
  }

  /** Adds an input at the playhead. In the past this starts a branch, and the old future is kept. */
  async act(act: ActionRequest): Promise<void> {
    if (this.leaveReplay) await this.leaveReplay();
    if (divertInputs([act])) return;
    // During a jump the latest frame shows the time that the run is leaving.
    const from = this.playback.value === 'seeking' ? undefined : this.frames.latest?.position;
    const request = this.request('act', { ...act, label: labelOf(act) });
    // On a slow device each round trip costs a frame, so the tick that shows the effect does not wait.
    if (this.playing) this.ticker.tickNow(true);
    const response = await request;
    if (!response) return;
    this.noteInput(labelOf(act), response);
    // The input takes effect a microsecond after the playhead, so a paused run would not show it.
    if (from && this.playback.value === 'paused') await this.request('runUntil', { us: from.us + 1 });
    this.refresh();
  }

  /** Stores the log with a new input, and records an undo step. */
  noteInput(words: string, { log, before, forked }: ResponseOf<'act'>): void {
    storeLog(log);
    recordUndoStep({ words, log: before });
    if (!forked) return;
    notify('You changed the past. The previous future is kept as a branch.', 'calm', {
      title: 'Return to it',
      run: () => void this.switchBranch(before.current),
    });
  }

  /** Updates everything that shows the run, without waiting for the next animation frame. */
  refresh(): void {
    if (this.playing) this.ticker.tickNow();
    else this.tick(0);
  }

  async switchBranch(branch: string): Promise<void> {
    await this.requestSeek('switchBranch', { branch }, false);
  }

  /** Starts again from the beginning, with the current knobs and without the inputs. */
  async restart(knobs: RunSpec['knobs'] | null = null): Promise<void> {
    const point = this.resumePoint();
    if (!point) return;
    const spec = { ...point.spec, knobs: knobs ?? currentKnobs(useLab.getState()), log: createLog() };
    await this.openUndoable('start over', { spec, playing: this.playback.value !== 'paused' });
  }

  /** Sends a request about the run on screen. A rejection is shown to the user, and the result is null. */
  async request<T extends RequestType>(
    type: T,
    params: Requests[T]['ask'],
    run = this.run,
  ): Promise<ResponseOf<T> | null> {
    if (!this.client || run === 0) return null;
    try {
      return await this.client.request(type, run, params);
    } catch (error) {
      reportRejection(error);
      return null;
    }
  }

  /** Sends a request whose failure is not shown, such as a regular update of a panel. */
  async tryRequest<T extends RequestType>(
    type: T,
    params: Requests[T]['ask'],
    run = this.run,
  ): Promise<ResponseOf<T> | null> {
    return this.client && run !== 0 ? this.client.request(type, run, params).catch(reportMissingCode) : null;
  }

  /** Opens a hidden run for comparison, and returns its id; null when it could not be opened. */
  async openHidden(spec: RunSpec): Promise<RunId | null> {
    const run = ++this.runs;
    return (await this.request('open', { lab: useLab.getState().labId, spec, at: null }, run)) ? run : null;
  }

  closeRun(run: RunId): void {
    void this.tryRequest('close', {}, run);
  }
}

export const controller = new RunController();
