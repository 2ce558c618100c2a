/** Primary and replicas: a replicated log, the acknowledgement of writes, and the failover. See SPEC.md. */
export {
  confirm,
  acknowledgeUpTo,
  createProgress,
  lookAt,
  shipTo,
  type Progress,
  type WaitsFor,
} from './acknowledge';
export { choosePrimary, type Candidate } from './choose';
export {
  applyNext,
  createReplicaStore,
  entryAt,
  hasDiverged,
  lastIndex,
  meetingPoint,
  positionOf,
  receive,
  termAt,
  write,
  type Entry,
  type History,
  type Position,
  type ReplicaStore,
  type Shipment,
} from './log';
export {
  failovers,
  roles,
  type FailoverEvent,
  type FailoverStateName,
  type Role,
  type RoleEvent,
} from './machines';
