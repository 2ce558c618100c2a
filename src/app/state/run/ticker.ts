/** The playback loop: while the run plays, it reports the elapsed real time to the worker on each animation frame. */
import { frameLoad } from './frame-load';

/**
 * The next tick waits for the frame of the previous one, but no longer than this. A slow worker may compute a tick for
 * 1.5 s, after it has answered earlier requests. A tick that does not wait moves the run on before the charts have read
 * their data, and they then differ from the cards.
 */
const TICK_LOST_MS = 5_000;

export interface Tickable {
  readonly playing: boolean;
  /** Tells whether a tick has been sent that no frame has answered yet. */
  readonly ticking: boolean;
  tick: (elapsedMs: number) => void;
}

export class Ticker {
  private readonly run: Tickable;
  private lastMs = 0;
  private frameMs = 0;
  private animation = 0;

  constructor(run: Tickable) {
    this.run = run;
  }

  private readonly countFromNow = (): void => {
    this.lastMs = this.frameMs = performance.now();
  };

  /** Starts the ticks. They end by themselves when the run no longer plays. */
  start(): void {
    cancelAnimationFrame(this.animation);
    document.addEventListener('visibilitychange', this.countFromNow);
    this.countFromNow();
    if (this.run.playing) this.animation = requestAnimationFrame(this.onAnimationFrame);
  }

  private readonly onAnimationFrame = (): void => {
    if (!this.run.playing) return;
    this.animation = requestAnimationFrame(this.onAnimationFrame);
    const nowMs = performance.now();
    frameLoad.noteFrame(nowMs - this.frameMs);
    this.frameMs = nowMs;
    this.tickNow();
  };

  /** @param isUrgent the tick does not wait for the frame of the previous one */
  tickNow(isUrgent = false): void {
    const nowMs = performance.now();
    const elapsedMs = nowMs - this.lastMs;
    if (elapsedMs <= 0 || (this.run.ticking && !isUrgent && elapsedMs < TICK_LOST_MS)) return;
    this.lastMs = nowMs;
    this.run.tick(elapsedMs);
  }
}
