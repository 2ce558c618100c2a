/** Defers work across a change of labs. */
import { useShare } from '../share';

/** Calls back once the current run has been closed. Closing removes all notices, so a new one must wait for that. */
export function afterRun(act: () => void): void {
  if (!useShare.getState().hasArrived) {
    act();
    return;
  }
  const end = useShare.subscribe(({ hasArrived }) => {
    if (hasArrived) return;
    end();
    queueMicrotask(act);
  });
}
