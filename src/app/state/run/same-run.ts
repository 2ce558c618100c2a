/** Finds out which specifications belong to the same run. Continuing a run after a change makes a new one. */
import type { RunSpec } from '../../../protocol/messages';

const runs = new WeakMap<RunSpec, object>();

/** The object that identifies the run of a spec. It is the same for all specs of this run. */
export function runOf(spec: RunSpec): object {
  const run = runs.get(spec) ?? {};
  runs.set(spec, run);
  return run;
}

/** A new specification that continues the same run. Any other new specification is another run. */
export function goingOn(spec: RunSpec, before: RunSpec): RunSpec {
  runs.set(spec, runOf(before));
  return spec;
}
