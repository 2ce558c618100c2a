/** Runs user actions whose code is loaded on demand, and reports loading failures in a notice. */
import { notify, type Notice } from '../run/store';
import { diagnoseLoadFailure, loadFailureMessage } from './cause';
import { loadAgain, reloadFromServer } from './reload';

/** The button of a notice about code that can be loaded only after a page reload. */
export const RELOAD_ACTION: Notice['action'] = {
  title: 'Reload the page',
  run: () => {
    void reloadFromServer().then((isReloading) => {
      if (!isReloading) notify(loadFailureMessage('The page', 'away'), 'bad', RELOAD_ACTION);
    });
  },
};

/**
 * Loads the code of an action. When this fails, a notice offers to retry.
 * @param what the name of the code, as the subject of a sentence
 * @param retryAction repeats the whole action
 * @returns null when loading failed
 */
export async function loadOrNotify<T extends object>(
  what: string,
  load: () => Promise<T>,
  retryAction: () => void,
): Promise<T | null> {
  try {
    return await load();
  } catch {
    const cause = await diagnoseLoadFailure();
    const retry = { title: 'Try again', run: () => void loadAgain(load).then(retryAction, retryAction) };
    notify(loadFailureMessage(what, cause), 'bad', cause === 'newer' ? RELOAD_ACTION : retry);
    return null;
  }
}

/**
 * Runs an action with code that is loaded for it.
 * @param what the code, as the subject of a sentence
 * @param failureMessage the message when the action itself fails
 */
export async function loadAndRun<T extends object>(
  what: string,
  load: () => Promise<T>,
  act: (code: T) => void | Promise<void>,
  failureMessage: string,
): Promise<void> {
  const code = await loadOrNotify(what, load, () => void loadAndRun(what, load, act, failureMessage));
  if (!code) return;
  try {
    await act(code);
  } catch {
    notify(failureMessage, 'bad');
  }
}
