/**
 * The health of servers as a load balancer sees it: health checks, outlier ejection, draining and slow start. Rules:
 * `SPEC.md`.
 */
export { healthChart, machine as healthMachine } from './machine';
export type { HealthEvent, HealthStateName } from './machine';
export type { HealthRules } from './rules';
export { checkTime, drain, nextCheckAtUs, probeEnded, requestEnded, undrain } from './health';
export { getsRequests, isPanic } from './panic';
export { createServerHealth, isDrained, isUsable, shareOf } from './server';
export type { ServerHealth } from './server';
