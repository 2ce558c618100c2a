import { useShare } from '../share';

/** Does something once the run that is being left has ended. Its end removes all notices. */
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
