/** The address of a variant: `#/rate-limiting/variant/leaky-bucket`. */
import { displayModeOf, labPath, pathOf, withDisplayMode } from '../../state/address';
import { updateEntry } from '../../state/history-entry';
import { isHealthy } from '../../state/lesson/store';
import { currentVariant } from '../../state/lesson/variant';
import { useLab } from '../../state/run/store';

/** The id in the page's address, or null. Text after it is ignored: a link may be pasted with punctuation. */
export function variantIdInUrl(labId: string): string | null {
  const [, lab, id = ''] = /^\/(.+?)\/variant(?:$|\/([\w-]*))/.exec(pathOf(location.hash)) ?? [];
  return lab === labId ? id : null;
}

/**
 * Keeps an address that names a variant true of the run on screen. Other addresses stay as they are.
 * @returns a function that stops it
 */
export function followVariantInUrl(labId: string): () => void {
  let shown = currentVariant(useLab.getState());
  /** It may be the lab's plain address, from which Undo leads back to a variant. */
  let written: string | null = null;
  return useLab.subscribe((state) => {
    const variant = currentVariant(state);
    if (!state.opened || variant === shown) return;
    shown = variant;
    const named = variantIdInUrl(labId);
    if (named === variant?.id || (named === null && location.hash !== written)) return;
    const path = labPath(labId, isHealthy(state) ? undefined : variant?.id);
    written = withDisplayMode(`#${path}`, displayModeOf(location.hash));
    updateEntry({}, written);
  });
}
