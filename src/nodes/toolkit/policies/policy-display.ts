/** What the page shows of a call policy. It is small, so a policy declares it together with its behaviour. */
import { definePolicy } from '../../../kernel/index';
import type { AnyPolicyKind, ParamsOf, ParamSpecs, Plain, PolicyKind } from '../../../kernel/index';
import type { FaultReactions, HealthyState, MachineView } from '../../display/index';

export interface PolicyDisplay<P extends ParamSpecs = ParamSpecs, S = unknown> {
  /** The parameter of a node that switches it on, for a view of the policy. */
  switchedBy?: string;
  machine?: (state: S, params: ParamsOf<P>) => MachineView;
  /** For the narration: the states in which it is reacting to a fault, and (`until`) its healthy state. */
  answers?: FaultReactions;
  /** Its healthy state, to which it must return before the narration reports recovery. */
  until?: HealthyState;
  /** For stepping: a clause for each timer, by name: `the breaker of {me} has waited long enough`. */
  events?: Readonly<Record<string, string>>;
  inspect: (state: S, params: ParamsOf<P>) => Plain;
  /** The fields of `inspect` to show in place of its node's `mainFields`. */
  mainFields?: readonly string[];
}

export const defineDisplayedPolicy: <const P extends ParamSpecs, S>(
  policy: PolicyKind<P, S> & PolicyDisplay<P, S>,
) => AnyPolicyKind = definePolicy;

export const policyDisplayOf = (policy?: AnyPolicyKind): Partial<PolicyDisplay> =>
  (policy ?? {}) as Partial<PolicyDisplay>;
