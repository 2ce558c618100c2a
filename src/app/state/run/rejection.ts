/** Tells the user when the worker rejects a request or could not load the code for it. */
import { RELOAD_ACTION } from '../loading/on-demand';
import { isMissingCode, RequestProblem, WorkerGone } from './client';
import type { ErrorLocator } from './run-position';
import { notify, useLab } from './store';
import { showFailure } from './store-actions';

/**
 * Shows why a request was rejected. The failure of a whole worker is reported elsewhere, through `onBroken`.
 * @param prefix the beginning of the sentence
 * @param locateError adds the position in the file
 */
export function reportRejection(error: unknown, prefix = '', locateError?: ErrorLocator): void {
  if (!(error instanceof RequestProblem)) throw error;
  if (error.fatal || (error instanceof WorkerGone && !error.missing)) return;
  // If a lab cannot be opened at all, the page has nothing else to show.
  const isPageEmpty = prefix === '' && useLab.getState().spec === null;
  if (isPageEmpty) showFailure(error.message);
  else {
    const reason = locateError?.(error.message, error.path) ?? error.message;
    notify(
      `${prefix}${reason}`,
      'bad',
      error.missing ? RELOAD_ACTION : undefined,
      prefix === '' ? reason : prefix,
    );
  }
}

/** Shows an error of a request that is repeated often. Only missing code is reported, and only once. */
export function reportMissingCode(error: unknown): null {
  if (!isMissingCode(error)) return null;
  const isShown = useLab.getState().notices.some(({ text }) => text === error.message);
  if (!isShown) notify(error.message, 'bad', RELOAD_ACTION);
  return null;
}
