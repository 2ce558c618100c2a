/** Limits how often a failed worker is replaced, so that a run that always fails is given up. */

const MAX_RESTARTS = 3;
const WINDOW_MS = 60_000;

export class RestartLimit {
  private timesMs: number[] = [];

  /** Records a failure, and tells whether the worker may be restarted once more. */
  allowsRestart(nowMs: number): boolean {
    this.timesMs = [...this.timesMs.filter((ms) => nowMs - ms < WINDOW_MS), nowMs];
    return this.timesMs.length <= MAX_RESTARTS;
  }
}
