/**
 * The worker's half of the watchdog for user code: it sends heartbeats between events, so that the page can detect an
 * endless loop. The other half is `app/state/programs/watchdog.ts`.
 */
import type { Guard } from '../nodes/own-code/guest/watchdog';
import type { HostOptions } from './host-options';

const EVERY_MS = 200;

export function lifeSigns({ post, clockMs, later }: Omit<HostOptions, 'loadClaims'>): Guard {
  let saidAtMs = -Infinity;
  const end = (): void => {
    saidAtMs = -Infinity;
    post({ type: 'guest', isRunning: false });
  };
  return (event) => {
    const nowMs = clockMs();
    if (nowMs - saidAtMs >= EVERY_MS) {
      if (saidAtMs === -Infinity) later(end);
      saidAtMs = nowMs;
      post({ type: 'guest', isRunning: true });
    }
    return event();
  };
}
