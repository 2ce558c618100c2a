/** Settings of V8 that trade speed for memory. They hold for the whole process, so only its owner may set them. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/**
 * Makes V8 collect a heap once it has grown by half. By default it may grow to four times its live data, in each thread.
 * The `resourceLimits` of a thread would do so too, but end a run that needs more.
 */
export function limitHeapGrowth(): void {
  setFlagsFromString('--heap-growing-percent=50');
}

/**
 * Keeps the heap close to its live data from now on.
 * @param dropsOldObjects the run makes garbage that only a full collection frees
 */
export function saveMemory(dropsOldObjects: boolean): void {
  if (!dropsOldObjects) {
    // Otherwise the young generation keeps doubling, however little survives in it.
    setFlagsFromString('--semi-space-growth-factor=1');
    return;
  }
  setFlagsFromString('--optimize-for-size');
  // This compiler takes tens of megabytes.
  setFlagsFromString('--no-maglev');
  // Each full collection sets the heap size at which the next one starts. The last one did so without the flag.
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
}
