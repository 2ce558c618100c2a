/**
 * An open run in the worker. It wraps a `Session`, advances it as the page's ticks report real time, and builds the
 * frames that the page draws.
 */
import { invariantStatuses } from '../kernel/invariants/invariant';
import { RunStopped } from '../kernel/events/stopped';
import { formatDuration } from '../kernel/shared/time';
import { SNAPSHOT_EVERY_MS } from '../protocol/frame';
import type { ScreenContext } from '../run/cards/details';
import { seekStored } from '../run/stored-position';
import { BUDGET_BYTES } from '../run/history/checkpoints';
import type { Branch } from '../run/shared/log';
import { Session, type RunSpec } from '../run/session';
import type { FollowMessage, Frame, Position, RunId, TickMessage } from '../protocol/messages';
import { builtIn } from '../scenario/model/parts';
import { ALL_CLIENTS, type ChartContext } from '../scenario/lab/signals';
import { AdaptivePace } from './adaptive';
import { collectFlashes, packDials, packLinks, packMessages } from '../frames/frame';
import { SLICE_MS } from './slices';
import { SnapshotWriter } from './snapshots';

/** A run that cannot keep up still sends a frame, this many real milliseconds after its tick. */
const LATE_MS = 50;
/** The real speed is averaged over about this many real milliseconds. */
const MEASURED_MS = 500;
/** On a page that draws slowly, a tick may compute for this share of the time that it covers. */
const LATE_SHARE = 0.75;
/** The most real time that one tick can cover. So a page that was asleep does not jump forward. */
const LONGEST_TICK_MS = 2_000;
const US_PER_MS = 1_000;
/** A run of user code ends at this time, because its memory snapshots and its clients' history keep growing. */
const USER_CODE_LIMIT_US = 60_000_000;
const LONGEST_EXTENSION_US = 26 * 3_600_000_000;

/** A check extends some runs by actions of their clients. The limit then counts from the last of them. */
function userCodeEndUs({ log }: RunSpec): number {
  const times = log.branches.flatMap(({ inputs }) =>
    inputs.flatMap(({ action, atUs }) => (action === 'do' ? atUs : [])),
  );
  return USER_CODE_LIMIT_US + Math.min(LONGEST_EXTENSION_US, Math.max(0, ...times));
}

export class HostedRun {
  readonly id: RunId;
  readonly session: Session;
  charts: ChartContext = ALL_CLIENTS;
  private readonly endUs: number;
  private targetUs: number;
  private untilUs = Infinity;
  private lateAtMs = 0;
  private speed = 1;
  /** The run is paused. Its messages can be shown one by one, whatever its speed was. */
  private paused = false;
  /** The position of the run at the last tick, and the simulated and real time that had passed before it. */
  private speedSample: { atUs: number; us: number; ms: number } | null = null;
  /** The run must reach the playhead of another run, whatever time that takes. */
  private following = false;
  private generation = 0;
  /** Another tick is expected. Until then the page needs no frame. */
  private isPlaying = false;
  private snapshotEveryMs = SNAPSHOT_EVERY_MS;
  private readonly snapshots: SnapshotWriter;
  /** The number of trace entries that have been scanned for flashes. */
  private scanned = 0;
  /** The last event that could not be handled, and the inputs under which it occurs. */
  private lastStop: { inputs: Branch['inputs']; stop: RunStopped } | null = null;
  private readonly adaptive = new AdaptivePace();
  private readonly pushFrame: () => void;
  private readonly clockMs: () => number;

  /**
   * @param open all open runs, which share the memory for checkpoints
   * @param pushFrame sends a frame without a tick, for when a paused run has something new to show
   */
  constructor(
    id: RunId,
    spec: RunSpec,
    clockMs: () => number,
    open: ReadonlyMap<RunId, HostedRun>,
    pushFrame: () => void,
  ) {
    this.id = id;
    this.clockMs = clockMs;
    this.pushFrame = pushFrame;
    const budgetBytes = (): number => BUDGET_BYTES / Math.max(1, open.size);
    this.session = new Session(builtIn, spec, { clockMs, budgetBytes });
    this.snapshots = new SnapshotWriter(this.session, () => {
      this.refresh();
    });
    this.targetUs = 0;
    this.endUs = spec.scenario.programs ? userCodeEndUs(spec) : Infinity;
  }

  /** This time, or the end of the run if that comes first. */
  clampTime(us: number): number {
    return Math.min(us, this.endUs);
  }

  /** As much of a duration as the run has left. */
  clampDuration(us: number): number {
    return Math.min(us, Math.max(1, this.endUs - this.session.playheadUs));
  }

  get position(): Position {
    const { session } = this;
    return { branch: session.log.current, us: session.playheadUs, events: session.sim.world.events };
  }

  /** Simulated seconds per real second; 0 while this is unknown. */
  private get realSpeed(): number {
    return this.speedSample && this.speedSample.ms > 0
      ? this.speedSample.us / (this.speedSample.ms * US_PER_MS)
      : 0;
  }

  /** Real time has passed. If the run is too slow, the missed time is dropped and not made up later. */
  tick(message: TickMessage): void {
    const { elapsedMs, speed, adaptive = false, factor = 1, untilUs = Infinity } = message;
    const { playheadUs } = this.session;
    this.following = false;
    const coveredMs = Math.min(elapsedMs, LONGEST_TICK_MS);
    this.lateAtMs = this.clockMs() + Math.max(LATE_MS, LATE_SHARE * coveredMs);
    this.untilUs = untilUs;
    this.snapshotEveryMs = message.snapshotEveryMs ?? SNAPSHOT_EVERY_MS;
    if (elapsedMs <= 0 || speed !== this.speed) this.speedSample = null;
    if (elapsedMs > 0) this.measureSpeed(elapsedMs);
    this.paused = elapsedMs <= 0;
    this.isPlaying = !this.paused;
    this.speed = speed;
    const elapsedUs = coveredMs * US_PER_MS;
    const rate = speed * (adaptive && elapsedMs > 0 ? this.adaptiveFactor(elapsedMs) : factor);
    this.targetUs = Math.max(
      playheadUs,
      Math.min(this.clampTime(untilUs), Math.round(playheadUs + elapsedUs * rate)),
    );
  }

  /** Another run has moved, and this one must reach the same position. */
  follow({ us, speed, isSnapshot = false }: FollowMessage): void {
    this.following = true;
    this.lateAtMs = this.clockMs() + LATE_MS;
    this.snapshotEveryMs = isSnapshot ? 0 : Infinity;
    this.speedSample = null;
    this.paused = speed === 0;
    this.isPlaying = !this.paused;
    this.speed = speed;
    if (us < this.session.playheadUs) {
      this.session.seek(us);
      this.noteJump();
    }
    this.targetUs = us;
  }

  /** Sends a complete frame, with messages drawn as they would be at this speed. */
  showAtSpeed(speed: number): void {
    this.paused = false;
    this.speed = speed;
    this.noteJump();
    this.pushFrame();
  }

  /** What the cards share with the charts and the narration of the last snapshot. */
  get screen(): ScreenContext {
    const { step } = this.charts;
    const isFreePlay = !step || this.session.playheadUs > step.untilUs;
    return { step, example: this.snapshots.narrator?.example, isFreePlay };
  }

  setChartContext(context: ChartContext): void {
    this.charts = context;
    this.refresh();
  }

  /** Sends a snapshot: now if the run is paused, and otherwise in answer to the next tick. */
  private refresh(): void {
    this.snapshots.expire();
    if (!this.isPlaying) this.pushFrame();
  }

  /** The factor by which adaptive pacing multiplies the chosen speed. */
  private adaptiveFactor(elapsedMs: number): number {
    const { sim, playheadUs } = this.session;
    this.adaptive.observe(sim.activity);
    return this.adaptive.factor(elapsedMs, (sim.nextUs() - playheadUs) / US_PER_MS / this.speed);
  }

  /**
   * Measures the real speed. The first tick after a pause, a jump or a change of speed has nothing to measure yet.
   */
  private measureSpeed(elapsedMs: number): void {
    const { playheadUs } = this.session;
    const { atUs, us, ms } = this.speedSample ?? { atUs: playheadUs, us: 0, ms: 0 };
    const kept = Math.max(0, 1 - elapsedMs / MEASURED_MS);
    this.speedSample = {
      atUs: playheadUs,
      us: us * kept + playheadUs - atUs,
      ms: this.speedSample ? ms * kept + elapsedMs : 0,
    };
  }

  /** Computes for one slice. @returns whether a frame is due: the target was reached, or the run is late */
  runSlice(): boolean {
    const { session, targetUs } = this;
    // A run between two events of the same time stays there.
    if (session.playheadUs >= targetUs || this.stopped !== null) return true;
    if (this.catchStop(() => session.advance(targetUs, SLICE_MS), true)) return true;
    const nowMs = this.clockMs();
    if (nowMs < this.lateAtMs) return false;
    if (this.following) this.lateAtMs = nowMs + LATE_MS;
    return true;
  }

  /** The reason why the run cannot continue from its playhead, in a sentence; null when it can. */
  get stopped(): string | null {
    const { sim, branch } = this.session;
    if (this.session.playheadUs >= this.endUs)
      return `This run of own code ends at ${formatDuration(this.endUs)}. Go back, or start over.`;
    if (this.lastStop?.inputs !== branch.inputs) return null;
    const { event, message } = this.lastStop.stop;
    return event === sim.world.events + 1 ? message : null;
  }

  /**
   * Calls a function that handles events. If an event throws `RunStopped`, the run is rewound to just before it.
   * @returns the result of `simulate`, or `stopped` in that case
   */
  catchStop<T>(simulate: () => T, stopped: T): T {
    try {
      return simulate();
    } catch (error) {
      if (!(error instanceof RunStopped)) throw error;
      const { session } = this;
      session.returnTo(error.event - 1, error.atUs - 1);
      this.lastStop = { inputs: session.branch.inputs, stop: error };
      this.noteJump();
      this.resendMarks();
      return stopped;
    }
  }

  /** Handles the next event, or undoes the last one. Returns false when there is none. */
  stepEvent(back: boolean): boolean {
    const { session } = this;
    if (!back && session.playheadUs >= this.endUs) return false;
    return this.catchStop(() => (back ? session.stepEventBack() : session.stepEvent()), false);
  }

  /** Moves to a time, or to the moment after this many events. */
  seek(us: number, events?: number, isStored = false): void {
    const { session } = this;
    this.catchStop(() => {
      if (events === undefined) session.seek(this.clampTime(us));
      else if (isStored) seekStored(session, this.clampTime(us), events);
      else session.returnTo(events, us);
    }, undefined);
  }

  /** Tells whether the run follows another one and has not reached that run's playhead. */
  get behind(): boolean {
    return this.following && this.session.playheadUs < this.targetUs && this.stopped === null;
  }

  /** After a jump the measurement of the speed starts again, and all data are sent again. */
  noteJump(): void {
    this.targetUs = this.session.playheadUs;
    this.speedSample = null;
    this.generation++;
    this.isPlaying = false;
    this.snapshots.expire();
    this.scanned = this.session.recorder?.written ?? 0;
    this.adaptive.reset(this.session.sim.activity);
  }

  /** The existing marks may be out of date, so all marks are sent again. */
  resendMarks(): void {
    this.snapshots.resendMarks();
  }

  /** Builds the current frame, and records what it contains as sent. */
  frame(): Frame {
    const { session } = this;
    const nowMs = this.clockMs();
    const { sim, recorder, playheadUs } = session;
    const { detail, messages } = packMessages(sim, playheadUs, this.paused ? 0 : this.speed);
    const flashes = detail === 'single' ? collectFlashes(session, this.scanned) : [];
    this.scanned = recorder?.written ?? 0;
    // No other frame may follow this one, so its numbers cannot wait.
    const isLast = !this.isPlaying || playheadUs >= this.untilUs || this.stopped !== null;
    return {
      type: 'frame',
      run: this.id,
      generation: this.generation,
      position: this.position,
      headUs: session.branch.headUs,
      realSpeed: this.realSpeed,
      detail,
      messages,
      links: packLinks(sim),
      dials: packDials(sim),
      flashes,
      nextUs: sim.nextUs(),
      invariants: invariantStatuses(sim),
      stopped: this.stopped,
      ...this.snapshots.next(nowMs, isLast ? 0 : this.snapshotEveryMs, this.charts),
    };
  }
}
