/**
 * Adaptive playback speed: slow after a meaningful event (a state transition, an input or an invariant violation), and
 * fast while nothing happens. It does not affect the simulation's result.
 */
import type { Happenings } from '../kernel/happenings';

/** The slowest speed after many events, as a share of the chosen pace. */
const SLOWEST = 0.25;
/** Real milliseconds after which half of the slowdown by an event is gone. */
const HALF_MS = 600;
/** A longer period without events is shortened to about this many real milliseconds. */
const SILENCE_MS = 350;
/** The highest speed in such a period, in relation to the chosen pace. */
const QUICKEST = 40;

export class AdaptivePace {
  /** 1 just after a meaningful event, then falling to 0. */
  private heat = 0;
  private seen = 0;

  /** Checks whether meaningful events have happened. */
  look(happenings: Happenings): void {
    const total = countOf(happenings);
    if (total > this.seen) this.heat = 1;
    this.seen = total;
  }

  /** Resets the state after a jump. */
  forget(happenings: Happenings): void {
    this.heat = 0;
    this.seen = countOf(happenings);
  }

  /**
   * The current speed, in relation to the chosen pace.
   * @param elapsedMs real time since the last call
   * @param idleMs real time until the next event, at the chosen pace
   */
  factor(elapsedMs: number, silenceMs: number): number {
    this.heat *= 0.5 ** (elapsedMs / HALF_MS);
    if (silenceMs > SILENCE_MS) return Math.min(QUICKEST, silenceMs / SILENCE_MS);
    return 1 - (1 - SLOWEST) * this.heat;
  }
}

function countOf({ stateChanges: modeChanges, inputs, invariantsBroken }: Happenings): number {
  return modeChanges + inputs + invariantsBroken;
}
