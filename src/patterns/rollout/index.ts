/**
 * Canary rollouts: a change goes to a few instances first, and is rolled back if its error rate is too high. Rules:
 * `SPEC.md`.
 */
export { rolloutChart } from './machine';
export { check, createRollout, judge, refuse, start } from './rollout';
export type { Rollout, RolloutVerdict } from './rollout';
export { addTally, createTally } from './tally';
export type { Tally } from './tally';
