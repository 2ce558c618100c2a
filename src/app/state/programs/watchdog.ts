/** The page's half of the watchdog: it listens to the signs of life that a worker gives between events of own code. */
import { KEPT_BUSY, RAN_LONG, RUN_MS, WATCHDOG_MS } from '../../../nodes/own-code/guest/watchdog';

const HELD_MS = 1_000;

export class Watchdog {
  /** Own code keeps the worker from its messages. */
  isRunning = false;
  private sinceMs = 0;
  private heardAtMs = 0;

  /** It has done so for a while. Many slow events can do so for long before there is an alarm. */
  get isHeld(): boolean {
    return this.isRunning && performance.now() - this.sinceMs > HELD_MS;
  }

  hear(isRunning: boolean): void {
    this.heardAtMs = performance.now();
    if (!this.isRunning) this.sinceMs = this.heardAtMs;
    this.isRunning = isRunning;
  }

  /** Why running code must be stopped now, or null. */
  alarm(hasSlept: boolean): string | null {
    const nowMs = performance.now();
    // The workers of a hidden tab may get no time.
    if (hasSlept || document.hidden) this.sinceMs = this.heardAtMs = nowMs;
    if (nowMs - this.heardAtMs > WATCHDOG_MS) return KEPT_BUSY;
    return nowMs - this.sinceMs > RUN_MS ? RAN_LONG : null;
  }
}
