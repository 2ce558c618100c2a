/** Health checks: the answers of health endpoints, and the reactions of an orchestrator. The rules are in SPEC.md. */
export { machine as supervisionMachine, supervisionChart } from './machine';
export type { SupervisionEvent, SupervisionStateName } from './machine';
export { checkWords, reportOf } from './report';
export type { CheckResult, HealthReport, HealthStatus } from './report';
export {
  createSupervised,
  doubtsItself,
  isReady,
  isRestarting,
  livenessEnded,
  readinessEnded,
  restart,
} from './supervision';
export type { Supervised, SupervisionRules } from './supervision';
