/** The *Edit a copy* action. Its code is loaded on demand. */
import { loadAndRun } from '../../state/loading/on-demand';

/** Opens the lab on screen in the builder. */
export function editCopy(): void {
  void loadAndRun(
    'The builder',
    () => import('./open'),
    (code) => code.editCopy(),
    'The lab could not be copied.',
  );
}
