/**
 * Sets up what a worker needs only to run user code: the watchdog's heartbeats, and the explanation of its failures.
 */
import { guardGuests } from '../nodes/own-code/guest/watchdog';
import { explainCases } from '../run/cases';
import type { HostOptions } from './host-options';
import { lifeSigns } from './life-signs';

export function hostPrograms(options: HostOptions): void {
  guardGuests(lifeSigns(options));
  explainCases();
}
