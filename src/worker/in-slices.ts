/** Cooperative scheduling for long jobs. */
import type { HostOptions } from './host-options';
import { SLICE_MS } from './slices';

/** Runs a generator to its end. After each time slice it sends a heartbeat and lets other requests be handled. */
export async function runInSlices<T>(
  steps: Generator<unknown, T>,
  { clockMs, later, post }: HostOptions,
  sliceMs = SLICE_MS,
): Promise<T> {
  for (let sinceMs = clockMs(); ;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    if (clockMs() - sinceMs < sliceMs) continue;
    post({ type: 'busy', run: 0 });
    await new Promise<void>((resolve) => {
      later(resolve);
    });
    sinceMs = clockMs();
  }
}
