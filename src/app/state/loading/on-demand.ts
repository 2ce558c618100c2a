/** Actions whose code is loaded on demand. */
import { notify } from '../run/store';
import { causeOf, needsReload, sayMissing } from './cause';
import { reloadPage } from './reload';

/**
 * Loads the code of an action. When this fails, a notice offers another try.
 * @param what the code, as the subject of a sentence
 * @param again repeats the whole action
 * @returns null when loading failed
 */
export async function loadOrSay<T extends object>(
  what: string,
  load: () => Promise<T>,
  again: () => void,
): Promise<T | null> {
  try {
    return await load();
  } catch (error) {
    const cause = await causeOf(error);
    const reload = { title: 'Reload the page', run: () => void reloadPage() };
    notify(sayMissing(what, cause), 'bad', needsReload(cause) ? reload : { title: 'Try again', run: again });
    return null;
  }
}

/**
 * Runs an action with code that is loaded for it.
 * @param what the code, as the subject of a sentence
 * @param failed the message when the action itself fails
 */
export async function withCode<T extends object>(
  what: string,
  load: () => Promise<T>,
  act: (code: T) => void | Promise<void>,
  failed: string,
): Promise<void> {
  const code = await loadOrSay(what, load, () => void withCode(what, load, act, failed));
  if (!code) return;
  try {
    await act(code);
  } catch {
    notify(failed, 'bad');
  }
}
