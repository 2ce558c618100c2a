import { setFlagsFromString } from 'node:v8';

/**
 * Makes V8 collect a heap once it has grown by half. By default it may grow to four times its live data, in each thread.
 * The `resourceLimits` of a thread would do so too, but end a run that needs more. The flag holds for the whole
 * process, so only the owner of the process may set it.
 */
export function limitHeapGrowth(): void {
  setFlagsFromString('--heap-growing-percent=50');
}
