import { withCode } from '../loading/on-demand';

/** Opens the lab on screen in the builder. */
export function editCopy(): void {
  void withCode(
    'The builder',
    () => import('../own/open'),
    (code) => code.editCopy(),
    'The lab could not be copied.',
  );
}
