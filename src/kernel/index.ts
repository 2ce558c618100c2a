/** The kernel's entry point for node kinds, traits, policies and invariants. */
export { cohortsBetween } from './metrics/request-cohorts';
export type {
  AnyNodeKind,
  CallOptions,
  Context,
  MetricSpec,
  StateChange,
  NoteMeaning,
  PolicyUse,
  Unaffected,
} from './node/contract';
export { defineNode, failRequests, ignore, type DefinedKind } from './node/define-node';
export { defineInvariant } from './invariants/define-invariant';
export { sampleZipf, zipfTable, type Distribution, type DistributionName } from './random/distributions';
export { memoOf } from './calls/call-record';
export type { CallTimer } from './events/events';
export type {
  Asked,
  Between,
  Ended,
  Incoming,
  Outgoing,
  Messages,
  OtherType,
  Question,
  Questions,
  Received,
  Sent,
  ReceivedNote,
} from './network/exchange';
export type { Finding } from './invariants/finding';
export type { Sampling } from './metrics/gauges';
export type { LossCounting } from './node/losses';
export { mix32, murmur3 } from './shared/hash';
export { isHealing, takesDown, type ActionName, type LastingAction } from './shared/input';
export {
  defineRawInvariant,
  type AnyInvariant,
  type BlamedEvent,
  type Invariant,
  type CheckTrigger,
} from './invariants/invariant';
export { isKilled } from './faults/kill';
export { changedNodes, diskOf, kindName, policyName, policyStateOf, stateOf } from './node/kinds';
export type { KindName, SeenNode, SeenWorld } from './node/kinds';
export { localTimeUs, type LifecycleEntry } from './node/lifecycle';
export { exp, pow } from './shared/maths';
export {
  CANCEL,
  isAnswered,
  isCancelledByCaller,
  isConnectionError,
  isGood,
  isUnanswered,
} from './network/message';
export type {
  CallEnd,
  Good,
  LostMessage,
  Message,
  Named,
  NodeId,
  Sizes,
  Status,
  Timer,
  Work,
} from './network/message';
export { counter, gauge, histogram, withHarm } from './metrics/metric-specs';
export { DEFAULT_BYTES, forEachInFlight, isCut, pendingMessages } from './network/network';
export type { DataFlow, Observer, Operation } from './metrics/observer';
export { cacheByParams, choice, conditionsOf, int, namesIn, onOff, real, ref } from './shared/params';
export type {
  Bound,
  Condition,
  NumberSpec,
  ParamsOf,
  ParamSpec,
  ParamSpecs,
  ParamValue,
  ParamValues,
  SwitchSpec,
} from './shared/params';
export { appendToLog, copyPlain, createLog, logItem } from './plain';
export type { AppendLog, Paged, Plain, Shared } from './plain';
export {
  definePolicy,
  PASS,
  REJECT,
  type AnyPolicyKind,
  type AttemptView,
  type PolicyDecision,
  type PolicyContext,
  type PolicyKind,
} from './calls/policy';
export type { Probe, ProbeAnswer, ProbeQuestion, SelfReport } from './calls/probe';
export { forEachPending, NO_EVENT, type EventHandle } from './events/queue';
export { createStreams, nextUniform, streamOffset } from './random/random';
export type { Model } from './model';
export { referencedPeers } from './shared/required-links';
export type { RequestChoices, SentRequest } from './shared/sent-request';
export type { Scaling } from './groups/scaling';
export { escapeBraces, type ProtocolStep, type StepFormatter } from './trace/steps';
export type { ActionOutcome, ActionProgress, NodeAction } from './node/node-action';
export { formatDuration, US_PER_MS, US_PER_S } from './shared/time';
export type { EntryKind, NoteFacts, TraceEntry } from './trace/trace';
export type { Handler, Handlers, Trait, WithParams } from './node/trait';
export { nextArrivalUs, type Shape } from './random/workload';
export { findCall, type LinkRule, type PolicyState } from './world';
export type { Harm, Impact } from './metrics/harm';
