/** Tells the user when the worker rejects a request or could not load the code for it. */
import { RELOAD } from '../loading/on-demand';
import { isMissing, RequestProblem, WorkerGone } from './client';
import type { Placed } from './place';
import { notify, useLab } from './store';

/**
 * Shows why a request was rejected. The failure of a whole worker is reported elsewhere, through `onBroken`.
 * @param prefix the beginning of the sentence
 * @param placed adds the position in the file
 */
export function reportRefusal(error: unknown, before = '', placed?: Placed): void {
  if (!(error instanceof RequestProblem)) throw error;
  if (error.fatal || (error instanceof WorkerGone && !error.missing)) return;
  // If a lab cannot be opened at all, the page has nothing else to show.
  const isEmpty = before === '' && useLab.getState().spec === null;
  if (isEmpty) useLab.setState({ failure: error.message });
  else {
    const why = placed?.(error.message, error.path) ?? error.message;
    notify(`${before}${why}`, 'bad', error.missing ? RELOAD : undefined, before === '' ? why : before);
  }
}

/** Shows an error of a request that is repeated often. Only missing code is reported, and only once. */
export function reportMissing(error: unknown): null {
  if (!isMissing(error)) return null;
  const told = useLab.getState().notices.some(({ text }) => text === error.message);
  if (!told) notify(error.message, 'bad', RELOAD);
  return null;
}
