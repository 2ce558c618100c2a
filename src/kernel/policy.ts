/**
 * Policies act between a node and the calls it makes. A policy consists of functions over plain state, which the
 * caller stores. Policies are always applied in the same order, outermost first, whatever order the node lists them
 * in.
 */
import type { PolicyName } from './kinds';
import type { MachineView, StateChange } from './contract';
import type { Answers, Until } from './narration';
import type { NodeId, Status } from './message';
import type { ParamSpecs, ParamsOf } from './params';
import type { Plain } from './plain';
import type { EventHandle } from './queue';
import type { Wording } from './steps';
import type { NoteFacts } from './trace';

export const POLICY_ORDER = [
  'deadline',
  'retry',
  'hedge',
  'throttle',
  'rate-limit',
  'circuit-breaker',
  'bulkhead',
  'timeout',
] as const;
export type PolicyStage = (typeof POLICY_ORDER)[number];

/** One attempt of a call, as a policy sees it. The policy must read it at once, because the record is reused. */
export interface AttemptView {
  readonly call: number;
  readonly to: NodeId;
  readonly type: string;
  /** 1 for the first try. */
  readonly attempt: number;
  readonly startedAtUs: number;
  readonly attemptAtUs: number;
  /** The time by which the whole call must end, as outer policies have set it; Infinity for no limit. */
  readonly endsByUs: number;
  /** The deadline of the request that this call serves. */
  readonly servedByUs: number;
  /**
   * The number of other open attempts of the call. It is 0 for the first attempt, and for an attempt after a failure.
   */
  readonly others: number;
  /** The value that `before` of the same policy returned as `memo`; 0 otherwise. */
  readonly memo: number;
}

/** The decision of a policy before an attempt. */
export type Before =
  | {
      do: 'pass';
      /** Give the attempt up when no answer has arrived after this time. */
      giveUpAfterUs?: number;
      /** The whole call must end by this time, including further attempts and the waits between them. */
      endsByUs?: number;
      /** Tell the callee when the attempt is given up or cancelled. */
      tellsCallee?: boolean;
      /** Send another copy when no answer has arrived after this time. */
      hedgeAfterUs?: number;
      /** A value that `after` receives. */
      memo?: number;
    }
  | { do: 'refuse'; status: Status }
  /** Ask the policies again after this time. */
  | { do: 'wait'; forUs: number };

/** Lets the attempt through. */
export const PASS: Before = Object.freeze({ do: 'pass' });
/** Refuses the attempt. */
export const REFUSE: Before = Object.freeze({ do: 'refuse', status: 'rejected' });

/** The actions that a policy can take besides deciding. */
export interface PolicyContext<P extends ParamSpecs = ParamSpecs> {
  readonly nowUs: number;
  readonly params: ParamsOf<P>;
  uniform(): number;
  setTimer(name: string, delayUs: number): EventHandle;
  cancelTimer(handle: EventHandle): void;
  /** Lets a waiting call ask the policies again now; false when the call no longer waits. */
  askAgain(call: number): boolean;
  changeState(change: Omit<StateChange, 'atUs'>): void;
  log(text: string, facts?: NoteFacts): void;
  /** Tells a step of the policy. `say` is called only while somebody steps through the run. */
  step<F>(say: Wording<F>, fact: F): void;
  /** Somebody steps through the run. Facts that cost time are needed only then. Nothing else may depend on it. */
  readonly isHeard: boolean;
  /** The last step of the policy's machine. */
  readonly lastChange: StateChange | null;
}

/** One kind of policy. */
export interface PolicyKind<P extends ParamSpecs = ParamSpecs, S = unknown> {
  id: PolicyName<S>;
  title: string;
  /** The parameter of a node that switches it on, for a view of the policy. */
  switchedBy?: string;
  params: P;
  init: (ctx: PolicyContext<P>) => S;
  before: (ctx: PolicyContext<P>, state: S, attempt: AttemptView) => Before;
  /**
   * The attempt has ended. Only policies that let it pass are told, innermost first.
   * @returns microseconds until another attempt, or null to let the call end
   */
  after?: (ctx: PolicyContext<P>, state: S, attempt: AttemptView, status: Status) => number | null;
  onTimer?: (ctx: PolicyContext<P>, state: S, name: string) => void;
  onParams?: (ctx: PolicyContext<P>, state: S) => void;
  actions?: Readonly<
    Record<string, { title: string; help: string; run: (ctx: PolicyContext<P>, state: S) => string | null }>
  >;
  machine?: (state: S, params: ParamsOf<P>) => MachineView;
  /** Modes of its machine that answer a fault, in words. */
  answers?: Answers;
  until?: Until;
  /** What happens when a timer fires, by its name, without a full stop: `the breaker of {me} has waited long enough`. */
  events?: Readonly<Record<string, string>>;
  inspect: (state: S, params: ParamsOf<P>) => Plain;
  /** Fields of that data that take the place of the main fields of its node. */
  mainFields?: readonly string[];
}

/** A policy kind without the types of its parameters and state. Only the policy itself knows them. */
export type AnyPolicyKind = PolicyKind;

/** Declares a policy kind. The compiler checks its types here; the result no longer carries them. */
export function definePolicy<const P extends ParamSpecs, S>(kind: PolicyKind<P, S>): AnyPolicyKind {
  return kind as unknown as AnyPolicyKind;
}
