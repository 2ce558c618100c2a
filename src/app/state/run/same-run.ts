/**
 * Tracks the identity of a run. Reopening a run creates a new `RunSpec` object, so specs cannot be compared directly.
 */
import type { RunSpec } from '../../../protocol/messages';

const identities = new WeakMap<RunSpec, object>();

/** The object that identifies the run of a spec. It is the same for all specs of this run. */
export function runIdentity(spec: RunSpec): object {
  const run = identities.get(spec) ?? {};
  identities.set(spec, run);
  return run;
}

/** Marks `spec` as a continuation of the run of `before`, and returns it. Any other new spec is another run. */
export function markSameRun(spec: RunSpec, before: RunSpec): RunSpec {
  identities.set(spec, runIdentity(before));
  return spec;
}
