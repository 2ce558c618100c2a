/** Starts and stops the simulation behind the front page's lab preview. */
import { loadLab } from '../../../labs/index';
import { controller } from '../../state/run/controller';
import { restoreHistory, useHistory } from '../../state/run/history';
import { select, useLab } from '../../state/run/store';
import { loadWithRetry } from '../../state/run/load-with-retry';

/**
 * Runs a lab without leaving a trace: no draft is saved, and the undo history is restored afterwards.
 * @returns a function that stops the run
 */
export function startPreview(labId: string): () => void {
  let ended = false;
  const history = useHistory.getState();
  // A selection would bring the action bar, which cannot be used here.
  const unsubscribe = useLab.subscribe(({ selection }) => {
    if (selection) select(null);
  });
  controller.prepare();
  loadWithRetry(
    'The lab',
    async () => loadLab(labId),
    () => !ended,
  ).then(
    (lab) => lab && !ended && controller.openLab(labId, lab),
    // The user has gone on to another lab.
    () => undefined,
  );
  return () => {
    ended = true;
    unsubscribe();
    controller.leave();
    restoreHistory(history);
  };
}
