/**
 * A batch job that runs in parallel on several servers, and the formula for its speed-up. Rules [BJ1] … in `SPEC.md`.
 */
export { bestServers, speedUp } from './law';
export { phasesOf } from './phases';
export type { JobShape, Phase } from './phases';
