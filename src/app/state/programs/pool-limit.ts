/** Limits the size of a worker pool for scenarios with user code. */
import type { Scenario } from '../../../scenario/system/types';

/** A browser allows about 100 WebAssembly memories, and each worker needs one for each node that runs user code. */
const MAX_WASM_MEMORIES = 56;

export function fittingWorkers(scenario?: Scenario): number {
  return scenario?.programs ? Math.max(1, Math.floor(MAX_WASM_MEMORIES / scenario.nodes.length)) : Infinity;
}
