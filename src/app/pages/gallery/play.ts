import { loadLab } from '../../../labs/index';
import { controller } from '../../state/run/controller';
import { useHistory } from '../../state/run/history';
import { select, useLab } from '../../state/run/store';
import { loadWithRetry } from '../../state/run/load-with-retry';

/**
 * Runs a lab in the gallery. Nothing of this run stays: it has no draft, and undo still leads to the user's own runs.
 * @returns a function that ends it
 */
export function play(labId: string): () => void {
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
    useHistory.setState(history);
  };
}
