let prepare: (() => Promise<void>) | null = null;

/**
 * Sets what is done before the page is reloaded.
 * @returns a function that removes it
 */
export function beforeReload(action: () => Promise<void>): () => void {
  prepare = action;
  return () => {
    prepare = null;
  };
}

/** Reloads the page from the server, because the files for visits without a network may be incomplete. */
export async function reloadPage(): Promise<void> {
  await prepare?.();
  if ('serviceWorker' in navigator) await (await navigator.serviceWorker.getRegistration())?.unregister();
  location.reload();
}
