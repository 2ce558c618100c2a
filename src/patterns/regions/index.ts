/**
 * Multi-region deployments: standby strategies, the routing of users, backups, and writes in every region. Rules:
 * `SPEC.md`.
 */
export { backUp, liveRows, planRestore, DELETED, type Backup } from './backups';
export { resolveRegion, serversFor, WARM_ONE_IN, type Readiness, type Standby } from './readiness';
export { homeOf, merge, safeAtUs, stamped } from './writers';
