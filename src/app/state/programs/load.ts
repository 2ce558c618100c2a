/** Lazily loads what the page needs only for scenarios with user code (`programs`), before such a run opens. */
import type * as Parts from './parts';

/** The exports of `parts.ts`; empty until they are loaded. */
export const forPrograms: Partial<typeof Parts> = {};

let loading: Promise<typeof Parts> | null = null;
const extraLoaders: (() => Promise<unknown>)[] = [];

/** Registers a module of a higher layer to be loaded too. @returns an object that gets its exports once loaded */
export function alsoForPrograms<T extends object>(load: () => Promise<T>): Partial<T> {
  const loaded: Partial<T> = {};
  extraLoaders.push(async () => Object.assign(loaded, await load()));
  loading = null;
  return loaded;
}

/** Callers share one promise, so they resume in the order of their calls. After a failure it can be called again. */
export function loadForPrograms(): Promise<typeof Parts> {
  return (loading ??= Promise.all([import('./parts'), ...extraLoaders.map((load) => load())]).then(
    ([parts]) => Object.assign(forPrograms, parts),
    (error: unknown) => {
      loading = null;
      throw error;
    },
  ));
}
