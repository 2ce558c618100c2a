/** Decides how fast and how far the next tick takes the run on screen. */
import type { Frame, TickMessage } from '../../../protocol/messages';
import { speedOf } from '../lesson/pace';
import { currentPace, currentSpan, drawingSpeed } from '../lesson/paced';
import { frameLoad } from './frame-load';
import { useLab } from './store';

const SPEED_MIN = 0.001;
const SPEED_MAX = 1000;

export function clampSpeed(speed: number): number {
  return Math.min(SPEED_MAX, Math.max(SPEED_MIN, speed));
}

export class TickPlan {
  /** A callback for when the playhead reaches a time. */
  alarm: { atUs: number; action: () => void } | null = null;

  next(latest: Frame | null, needsSnapshot: boolean): Omit<TickMessage, 'type' | 'run' | 'elapsedMs'> {
    const state = useLab.getState();
    const { us } = (latest ?? state).position;
    const span = currentSpan(state, us);
    const speed = drawingSpeed(state, us);
    // A tick stops where the pace changes, so that no device skips a key event.
    const changesAtUs = span?.toUs ?? currentPace(state)?.find(({ fromUs }) => fromUs > us)?.fromUs;
    return {
      speed,
      adaptive: state.adaptive,
      factor: span && speedOf(span) / speed,
      untilUs: Math.min(this.alarm?.atUs ?? Infinity, changesAtUs ?? Infinity),
      snapshotEveryMs: needsSnapshot ? 0 : frameLoad.snapshotEveryMs,
    };
  }

  noteFrame({ position }: Frame): void {
    const { alarm } = this;
    if (!alarm || position.us < alarm.atUs) return;
    this.alarm = null;
    alarm.action();
  }
}
