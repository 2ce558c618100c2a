/** Checks whether a history of operations is linearizable. Rules [LIN1] … in `SPEC.md`. */
export { checkHistory } from './check';
export type { LinearizabilityVerdict } from './check';
export { contradicted, createRegisterTold, replacedBefore, type RegisterTold } from './contradictions';
export { keyValueModel } from './key-value';
export type { KeyValueCommand } from './key-value';
export type { Model } from './model';
export type { Operation, Result, Value } from './operation';
export { registerModel } from './register';
export type { RegisterCommand } from './register';
export { smallestPart } from './smallest';
export { settledPart } from './settled';
export type { Settled } from './settled';
