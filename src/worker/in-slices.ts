import type { HostOptions } from './host-options';
import { SLICE_MS } from './slices';

/** Does all steps of a job. Other requests are answered in between. */
export async function inSlices<T>(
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
