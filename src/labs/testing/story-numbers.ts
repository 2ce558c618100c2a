/** What a lab's `testing/facts.ts` computes the numbers of its story from. */
import type { RunView } from '../../scenario/lab/types';

/** The settings at the start of a run. */
export interface Settings {
  /** A parameter of a node or group, or `<group>.present`. */
  (target: string): number;
  /** A parameter in milliseconds, as seconds. */
  sec: (target: string) => number;
  /** Requests per second that the workers of a node can serve. */
  capacity: (node: string) => number;
  roundTripMs: (from: string, to: string) => number;
}

export interface Sources {
  /** The lab as the page opens it. */
  open: Settings;
  /** What experiments start from. Only for a phrase that names them. */
  base: Settings;
  experiment: (id: string) => Settings;
  variant: (id: string) => Settings;
  /** A figure of the essay, without the settings of its control. */
  figure: (id: string) => Settings;
  /** A finished experiment, or the run beside it. */
  run: (id: string, beside?: boolean) => RunView;
  /** The numbers in the result that the page shows after an experiment without a comparison. */
  result: (id: string) => string[];
  /** When an experiment first violates an invariant. */
  violatedSec: (id: string) => number;
  /** Real seconds per simulated second. */
  slowdown: number;
}

export const speedOf = (slowdown: number): string =>
  `runs at a ${{ 4: 'quarter', 5: 'fifth' }[slowdown]} of real speed`;
