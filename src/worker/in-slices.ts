import type { RunId } from '../protocol/messages';
import type { Steps } from '../run/grading/walk';
import type { HostOptions } from './host-options';
import { SLICE_MS } from './slices';

/** Does all steps. Other requests are answered in between. */
export async function inSlices<T>(
  steps: Steps<T>,
  run: RunId,
  { clockMs, later, post }: HostOptions,
): Promise<T> {
  for (let sinceMs = clockMs(); ;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    if (clockMs() - sinceMs < SLICE_MS) continue;
    post({ type: 'busy', run });
    await new Promise<void>((resolve) => {
      later(resolve);
    });
    sinceMs = clockMs();
  }
}
