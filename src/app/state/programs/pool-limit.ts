import type { Scenario } from '../../../scenario/types';

/** A browser has room for about 100 memories of WebAssembly, and a worker keeps one for each node with a program. */
const MOST_GUESTS = 56;

export function fittingWorkers(scenario?: Scenario): number {
  return scenario?.programs ? Math.max(1, Math.floor(MOST_GUESTS / scenario.nodes.length)) : Infinity;
}
