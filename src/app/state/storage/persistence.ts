/** Requests persistent storage, and tracks whether it is granted. Without it the browser may evict the page's data. */
import { useEffect } from 'react';
import { create } from 'zustand';
import { formOf } from '../address';

const usePromise = create(() => false);
let hasAsked = false;

/** Records a grant. The page does not wait for it, because a Firefox user may never answer the prompt. */
async function learn(ask: (storage: StorageManager) => Promise<boolean>): Promise<void> {
  try {
    if (await ask(navigator.storage)) usePromise.setState(true);
  } catch {
    // A page without HTTPS has no `navigator.storage`, and blocked storage rejects the call.
  }
}

/** Asks at most once per visit. Firefox shows a prompt, so call this only when the user saves their own work. */
export function askToKeep(): void {
  void learn(async (storage) => {
    if (hasAsked || window.top !== window.self || formOf(location.hash)[0] === 'embed') return false;
    hasAsked = true;
    return storage.persist();
  });
}

export function usePersistence(): boolean {
  useEffect(() => {
    void learn((storage) => storage.persisted());
  }, []);
  return usePromise();
}
