/** Reloads the page after a loading failure or an update, with a hook for saving the run first. */
import { diagnoseLoadFailure } from './cause';

let beforeReloadHook: (() => Promise<void>) | null = null;

/**
 * Sets what is done before the page is reloaded.
 * @returns a function that removes it
 */
export function beforeReload(action: () => Promise<void>): () => void {
  beforeReloadHook = action;
  return () => {
    beforeReloadHook = null;
  };
}

/** Reloads the page from wherever it comes now: the server, or the files of the service worker. */
export async function reloadPage(): Promise<void> {
  await beforeReloadHook?.();
  location.reload();
}

/**
 * Reloads the page from the server, because the stored files may be the cause of a failure.
 * @returns false when the server does not answer. Nothing is done then, since the page might not come back
 */
export async function reloadFromServer(): Promise<boolean> {
  if ((await diagnoseLoadFailure()) === 'away') return false;
  if ('serviceWorker' in navigator) {
    // In an iframe without storage access, even this call is rejected.
    const registration = await navigator.serviceWorker.getRegistration().catch(() => undefined);
    await registration?.unregister();
  }
  await reloadPage();
  return true;
}

/**
 * The user's second attempt to load something. Many browsers remember a failed import until the page is reloaded, so
 * another failure reloads it.
 * @param isMissing tells whether an error means that loading has failed
 */
export async function loadAgain<T>(
  load: () => Promise<T>,
  isMissing: (error: unknown) => boolean = () => true,
): Promise<T> {
  try {
    return await load();
  } catch (error) {
    if (isMissing(error)) void reloadFromServer();
    throw error;
  }
}
