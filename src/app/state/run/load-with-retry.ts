/** Reports slow or failed loading of code without which the page is empty, and lets the user retry. */
import { loadAgain } from '../loading/reload';
import { SLOW_LOAD_MESSAGE, RequestProblem } from './client';
import { useLab } from './store';
import { showLoadStatus } from './store-actions';

const SLOW_AFTER_MS = 8_000;
const slowLoadError = {
  what: 'The simulator',
  error: new RequestProblem(SLOW_LOAD_MESSAGE, false, true),
  again: null,
};
let slowLoadTimer: ReturnType<typeof setTimeout> | undefined;

/** Records whether the simulator is loading. If that takes long, a message replaces the empty diagram meanwhile. */
export function reportLoading(loading: boolean): void {
  clearTimeout(slowLoadTimer);
  const { missing } = useLab.getState();
  showLoadStatus(missing === slowLoadError ? null : missing, loading);
  if (!loading) return;
  slowLoadTimer = setTimeout(() => {
    if (useLab.getState().opened === null) showLoadStatus(slowLoadError, false);
  }, SLOW_AFTER_MS);
}

/**
 * Loads data or code without which the page shows nothing. If this fails, the page shows the reason in place of the
 * run, and the user can try again.
 * @param what the name of the missing part, as the subject of a sentence
 * @param isMissing tells whether an error means that loading has failed; other errors are thrown
 */
export async function loadWithRetry<T>(
  what: string,
  get: () => Promise<T>,
  isMissing: (error: unknown) => boolean = () => true,
): Promise<T> {
  for (let isRetry = false; ; isRetry = true) {
    try {
      return await (isRetry ? loadAgain(get, isMissing) : get());
    } catch (error) {
      if (!isMissing(error)) throw error;
      await new Promise<void>((settle) => {
        const again = (): void => {
          showLoadStatus(null);
          settle();
        };
        showLoadStatus({ what, error, again });
      });
    }
  }
}
