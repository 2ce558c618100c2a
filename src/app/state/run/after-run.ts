/** Defers work across a change of labs. */
import { useShare } from '../share';

/** Calls back once the current run has been closed. Closing removes all notices, so a new one must wait for that. */
export function afterRunCloses(callback: () => void): void {
  if (!useShare.getState().hasArrived) {
    callback();
    return;
  }
  const unsubscribe = useShare.subscribe(({ hasArrived }) => {
    if (hasArrived) return;
    unsubscribe();
    queueMicrotask(callback);
  });
}
