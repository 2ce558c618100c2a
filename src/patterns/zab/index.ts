/** Zab, the atomic broadcast of ZooKeeper. Rules [ZAB1] … in `SPEC.md`. */
export type { Answer, Effect, TimerName } from './effects';
export { isBetter } from './election';
export type { Fact } from './facts';
export { handle } from './handle';
export type { ZabEvent } from './handle';
export { changeAt, countUpTo, lastZxid, lengthOf } from './history';
export type { Change } from './history';
export { roleChart } from './machine';
export type { Role } from './machine';
export type { ZabMessage } from './messages';
export { createServer, emptyDisk, isMajority, quorumOf, isServing } from './server';
export type { Durable, ZabServer, ZabSettings } from './server';
export { counterOf, epochOf, zxidText } from './zxid';
