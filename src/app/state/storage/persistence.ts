/** Whether the browser has promised to keep the page's data. Without that promise it may delete them at any time. */
import { useEffect } from 'react';
import { create } from 'zustand';
import { formOf } from '../address';

const usePromise = create(() => false);
let hasAsked = false;

/** The page does not wait for the answer, because the user of Firefox may never give one. */
async function learn(ask: (storage: StorageManager) => Promise<boolean>): Promise<void> {
  try {
    if (await ask(navigator.storage)) usePromise.setState(true);
  } catch {
    // A page without HTTPS has no `navigator.storage`, and a blocked storage refuses the question.
  }
}

/** Asks for the promise, once a visit. Firefox shows a prompt, so call this only when the user stores own work. */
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
