/**
 * The worker's half of the watchdog for user code: it sends heartbeats between events, so that the page can detect an
 * endless loop. The other half is `app/state/programs/watchdog.ts`.
 */
import type { Guard } from '../nodes/own-code/shared/watchdog';
import type { HostOptions } from './host-options';

const HEARTBEAT_MS = 200;

export function createHeartbeatGuard({ post, clockMs, later }: Omit<HostOptions, 'loadClaims'>): Guard {
  let sentAtMs = -Infinity;
  const end = (): void => {
    sentAtMs = -Infinity;
    post({ type: 'guest', isRunning: false });
  };
  return (event) => {
    const nowMs = clockMs();
    if (nowMs - sentAtMs >= HEARTBEAT_MS) {
      if (sentAtMs === -Infinity) later(end);
      sentAtMs = nowMs;
      post({ type: 'guest', isRunning: true });
    }
    return event();
  };
}
