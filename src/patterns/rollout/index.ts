/** The trial of a change at a canary. The rules are in SPEC.md. */
export { rolloutChart } from './machine';
export { check, createRollout, judge, refuse, start } from './rollout';
export type { Rollout, RolloutVerdict } from './rollout';
export { addTally, createTally } from './tally';
export type { Tally } from './tally';
