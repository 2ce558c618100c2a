/**
 * Gives each test file the stores of the page in their initial state. Files share the modules of their worker, so a
 * result would otherwise depend on which file ran before.
 */
import { vi } from 'vitest';
import type { StateCreator, StoreApi } from 'zustand';

/** This file runs anew for each test file, and the list has to outlast it. */
const worker = globalThis as { pageStores?: StoreApi<object>[] };
const stores = (worker.pageStores ??= []);

vi.doMock('zustand', async (importOriginal) => {
  const zustand = await importOriginal<typeof import('zustand')>();
  const create = (initialise: StateCreator<object>): StoreApi<object> => {
    const store = zustand.create(initialise);
    stores.push(store);
    return store;
  };
  return { ...zustand, create };
});

// In place, because subscribers would react to `setState` with a browser and a worker that are gone.
for (const store of stores) {
  const [state, initial] = [store.getState(), store.getInitialState()];
  for (const key of Object.keys(state)) if (!(key in initial)) Reflect.deleteProperty(state, key);
  Object.assign(state, initial);
}
