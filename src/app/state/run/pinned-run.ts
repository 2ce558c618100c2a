/** Keeps the pinned (baseline) run at the same time as the run on screen, and receives its frames. */
import { create } from 'zustand';
import type { Frame, RunId, SummaryView } from '../../../protocol/messages';
import { drawingSpeed } from '../lesson/paced';
import type { WorkerClient } from './client';
import { FrameBus } from './frame-bus';
import { useLab } from './store';

interface PinnedRunState {
  /** The playhead of the pinned run. */
  us: number;
  summaries: Readonly<Record<string, SummaryView>>;
  invariants: Frame['invariants'];
}

const EMPTY: PinnedRunState = { us: 0, summaries: {}, invariants: [] };

/** The node summaries and the invariant violations of the pinned run. */
export const usePinnedRun = create<PinnedRunState>(() => EMPTY);

export class PinnedRun {
  readonly frames = new FrameBus();
  private run: RunId | null = null;

  /** Sets the run that follows the current run; null for none. */
  attach(run: RunId | null): void {
    this.run = run;
    this.frames.clear();
    usePinnedRun.setState(EMPTY);
  }

  /** Moves the pinned run to the playhead of the run on screen. */
  follow(client: WorkerClient | null, { position: { us }, isSnapshot }: Frame, isPlaying: boolean): void {
    const { run } = this;
    if (run !== null && (isSnapshot || this.frames.hasListeners))
      client?.follow({ run, us, speed: isPlaying ? drawingSpeed(useLab.getState(), us) : 0, isSnapshot });
  }

  /** @returns whether the frame belongs to the pinned run */
  acceptFrame(frame: Frame): boolean {
    if (frame.run !== this.run) return false;
    this.frames.emit(frame);
    if (!frame.isSnapshot) return true;
    this.frames.release();
    const { summaries, us } = usePinnedRun.getState();
    const change: Partial<PinnedRunState> = {};
    if (frame.position.us !== us) change.us = frame.position.us;
    if (frame.summaries.length > 0) {
      change.summaries = {
        ...summaries,
        ...Object.fromEntries(frame.summaries.map((summary) => [summary.id, summary])),
      };
    }
    const { invariants } = usePinnedRun.getState();
    if (frame.invariants.some((one, i) => one.brokenAtUs !== invariants[i]?.brokenAtUs)) {
      change.invariants = frame.invariants;
    }
    if (Object.keys(change).length > 0) usePinnedRun.setState(change);
    return true;
  }
}
