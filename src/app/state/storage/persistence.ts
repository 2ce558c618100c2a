/** Requests persistent storage, and tracks whether it is granted. Without it the browser may evict the page's data. */
import { useEffect } from 'react';
import { create } from 'zustand';
import { displayModeOf } from '../address';

const useIsPersisted = create(() => false);
let hasAsked = false;

/** Records a grant. The page does not wait for it, because a Firefox user may never answer the prompt. */
async function recordGrant(ask: (storage: StorageManager) => Promise<boolean>): Promise<void> {
  try {
    if (await ask(navigator.storage)) useIsPersisted.setState(true);
  } catch {
    // A page without HTTPS has no `navigator.storage`, and blocked storage rejects the call.
  }
}

/** Asks at most once per visit. Firefox shows a prompt, so call this only when the user saves their own work. */
export function requestPersistence(): void {
  void recordGrant(async (storage) => {
    if (hasAsked || window.top !== window.self || displayModeOf(location.hash)[0] === 'embed') return false;
    hasAsked = true;
    return storage.persist();
  });
}

export function usePersistence(): boolean {
  useEffect(() => {
    void recordGrant((storage) => storage.persisted());
  }, []);
  return useIsPersisted();
}
