/** Lazily loads what the page needs only for scenarios with user code (`programs`), before such a run opens. */
import { loadProgramLayouts } from '../../../drawing/layout/program-layouts';
import type * as Parts from './parts';

/** The exports of `parts.ts`; empty until they are loaded. */
export const forPrograms: Partial<typeof Parts> = {};

let loading: Promise<typeof Parts> | null = null;

/** Callers share one promise, so they resume in the order of their calls. After a failure it can be called again. */
export function loadForPrograms(): Promise<typeof Parts> {
  return (loading ??= Promise.all([import('./parts'), loadProgramLayouts()]).then(
    ([parts]) => Object.assign(forPrograms, parts),
    (error: unknown) => {
      loading = null;
      throw error;
    },
  ));
}
