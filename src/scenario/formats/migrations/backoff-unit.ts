/** In release 1 the base of a backoff was a unit, and the first exponential delay was two units long. */
import type { ParamValue } from '../../../kernel/shared/params';

/** The names that the parameters of a backoff have in a kind. */
export interface BackoffNames {
  backoff: string;
  base: string;
  cap: string;
}

export const BACKOFF_NAMES: readonly BackoffNames[] = [
  { backoff: 'retryBackoff', base: 'retryBaseMs', cap: 'retryCapMs' },
  { backoff: 'backoff', base: 'baseMs', cap: 'capMs' },
];

export const FORMER_UNIT_MS = 100;
/** The default of the base delay in the release that introduced it. */
export const FIRST_BASE_MS = 200;

const DOUBLING: readonly unknown[] = ['exponential', 'fullJitter', 'equalJitter'];

/** How many units the first delay had. */
export function unitsOfFirstDelay(backoff: unknown = 'fullJitter'): number {
  return DOUBLING.includes(backoff) ? 2 : 1;
}

/** The cap of a node that leaves it out. */
export function defaultCapMs(kind: string | undefined): number {
  return kind === 'order-client' ? 1000 : 5000;
}

/** The base delay that gives the same delays as a unit did. The cap cut them, and a base may not exceed it. */
export function baseDelayMs(unitMs: number, backoff: ParamValue | undefined, capMs: number): number {
  return Math.min(unitsOfFirstDelay(backoff) * unitMs, Math.max(unitMs, capMs));
}
