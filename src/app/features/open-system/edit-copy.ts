import { withCode } from '../../state/loading/on-demand';

/** Opens the lab on screen in the builder. */
export function editCopy(): void {
  void withCode(
    'The builder',
    () => import('./open'),
    (code) => code.editCopy(),
    'The lab could not be copied.',
  );
}
