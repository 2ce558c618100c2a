/**
 * The page's half of the watchdog for user code. It raises an alarm when the worker's heartbeats stop, or when user
 * code keeps the worker busy for too long. The other half is `worker/heartbeats.ts`.
 */
import { KEPT_BUSY, RAN_LONG, RUN_MS, WATCHDOG_MS } from '../../../nodes/own-code/shared/watchdog';

const BLOCKED_AFTER_MS = 1_000;

export class Watchdog {
  /** User code is running, so the worker cannot read its messages. */
  isRunning = false;
  private runningSinceMs = 0;
  private lastHeartbeatMs = 0;

  /** The worker has been blocked for a while. Many slow events can block it for long before there is an alarm. */
  get isBlocked(): boolean {
    return this.isRunning && performance.now() - this.runningSinceMs > BLOCKED_AFTER_MS;
  }

  onHeartbeat(isRunning: boolean): void {
    this.lastHeartbeatMs = performance.now();
    if (!this.isRunning) this.runningSinceMs = this.lastHeartbeatMs;
    this.isRunning = isRunning;
  }

  /** Why running code must be stopped now, or null. */
  alarm(hasSlept: boolean): string | null {
    const nowMs = performance.now();
    // The workers of a hidden tab may get no time.
    if (hasSlept || document.hidden) this.runningSinceMs = this.lastHeartbeatMs = nowMs;
    if (nowMs - this.lastHeartbeatMs > WATCHDOG_MS) return KEPT_BUSY;
    return nowMs - this.runningSinceMs > RUN_MS ? RAN_LONG : null;
  }
}
