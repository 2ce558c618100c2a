/** Measures how long the device takes to draw, so that a slow one can draw less often. */
import { SNAPSHOT_EVERY_MS } from '../../../protocol/frame';

/** The load is the median of this many snapshots, so that one long frame changes nothing. */
const SAMPLES = 5;
/** Drawing snapshots may take about one part in this many of the time. */
const TIME_PER_SNAPSHOT = 4;
const LONGEST_INTERVAL_MS = 1_000;

class FrameLoad {
  /** The longest frame after each of the last snapshots. That frame stays as long when snapshots become rarer. */
  private readonly peaksMs = Array<number>(SAMPLES).fill(0);
  private peakMs = 0;
  /** The interval between snapshots, in real milliseconds. */
  snapshotEveryMs = SNAPSHOT_EVERY_MS;

  /** Whether the device cannot afford the usual rate of snapshots, and so no animation between them either. */
  get isSlow(): boolean {
    return this.snapshotEveryMs > SNAPSHOT_EVERY_MS;
  }

  noteFrame(durationMs: number): void {
    this.peakMs = Math.max(this.peakMs, durationMs);
  }

  noteSnapshot(): void {
    if (this.peakMs === 0) return;
    this.peaksMs.shift();
    this.peaksMs.push(this.peakMs);
    this.peakMs = 0;
    const medianMs = this.peaksMs.toSorted((a, b) => a - b)[SAMPLES >> 1] ?? 0;
    this.snapshotEveryMs = Math.min(
      LONGEST_INTERVAL_MS,
      Math.max(SNAPSHOT_EVERY_MS, TIME_PER_SNAPSHOT * medianMs),
    );
  }
}

export const frameLoad = new FrameLoad();
