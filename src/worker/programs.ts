/**
 * Sets up what a worker needs only to run user code: the watchdog's heartbeats, and the explanation of its failures.
 */
import { guardGuests } from '../nodes/own-code/shared/watchdog';
import { installFailureHelpers } from '../run/failure-helpers';
import type { HostOptions } from './host-options';
import { createHeartbeatGuard } from './heartbeats';

export function hostPrograms(options: HostOptions): void {
  guardGuests(createHeartbeatGuard(options));
  installFailureHelpers();
}
