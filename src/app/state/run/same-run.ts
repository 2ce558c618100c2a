/**
 * Tracks the identity of a run. Reopening a run creates a new `RunSpec` object, so specs cannot be compared directly.
 */
import type { RunSpec } from '../../../protocol/messages';

const runs = new WeakMap<RunSpec, object>();

/** The object that identifies the run of a spec. It is the same for all specs of this run. */
export function runIdentity(spec: RunSpec): object {
  const run = runs.get(spec) ?? {};
  runs.set(spec, run);
  return run;
}

/** Marks `spec` as a continuation of the run of `before`, and returns it. Any other new spec is another run. */
export function markSameRun(spec: RunSpec, before: RunSpec): RunSpec {
  runs.set(spec, runIdentity(before));
  return spec;
}
