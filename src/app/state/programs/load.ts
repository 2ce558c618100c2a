/** The way to what the page needs only for a scenario with programs. It is loaded before such a run opens. */
import type * as Parts from './parts';

export const forPrograms: Partial<typeof Parts> = {};

let loading: Promise<typeof Parts> | null = null;
const others: (() => Promise<unknown>)[] = [];

/** Loads a module of a higher floor along with these parts. @returns its exports, which are missing until then */
export function alsoForPrograms<T extends object>(load: () => Promise<T>): Partial<T> {
  const loaded: Partial<T> = {};
  others.push(async () => Object.assign(loaded, await load()));
  loading = null;
  return loaded;
}

/** Callers go on in the order of their calls. After a failure it can be called again. */
export function loadForPrograms(): Promise<typeof Parts> {
  return (loading ??= Promise.all([import('./parts'), ...others.map((load) => load())]).then(
    ([parts]) => Object.assign(forPrograms, parts),
    (error: unknown) => {
      loading = null;
      throw error;
    },
  ));
}
