/** A router of replicas or shards passes the deadlines and cancellations of its callers on to the databases. */
import type { Context, Message, ParamsOf, Trait } from '../../kernel/index';
import { overloadParams } from './overload-params';
import { policy as deadlinePolicy } from './policies/deadline/index';
import { deadlineParams } from './policies/deadline/params';
import { policy as timeoutPolicy } from './policies/timeout/index';
import { within } from './traits/timeout';

export const passingParams = {
  dropsLate: {
    ...overloadParams.dropsLate,
    help: 'Propagates the deadline of each request to the databases, and queries none after it. Set it on them too.',
  },
  dropsCancelled: {
    ...overloadParams.dropsCancelled,
    help: 'Tells the databases of each request that is cancelled or timed out. Set it on them too.',
  },
};

type Params = ParamsOf<typeof passingParams>;
type Router = Pick<Context, 'cancelCall'> & { readonly params: Params };

/** The calls that were made for each open request. */
export type Passed = Map<string, number[]>;

const keyOf = ({ from, call, attempt }: Message): string => `${from} ${call} ${attempt}`;

const INHERITED = { afterMs: deadlineParams.afterMs.max, inherits: true, restarts: false };

/** The policies of the calls with this key. */
export function passingOn<K extends string>(
  key: string,
  timeoutParam: K,
): Trait<{ params: Params & Record<K, number> }, unknown> {
  return {
    groups: { Timeouts: [timeoutParam] },
    policies: [timeoutPolicy, deadlinePolicy],
    calls: {
      [key]: (params) => [
        ...within(params[timeoutParam], params.dropsCancelled || undefined),
        ...(params.dropsLate ? [{ id: deadlinePolicy.id, params: INHERITED }] : []),
      ],
    },
  };
}

export function notePassed({ params }: Router, passed: Passed, request: Message, call: number): void {
  if (params.dropsCancelled) passed.set(keyOf(request), [...(passed.get(keyOf(request)) ?? []), call]);
}

export function forgetPassed(passed: Passed, request: Message): void {
  if (passed.size > 0) passed.delete(keyOf(request));
}

export function cancelPassed(ctx: Router, { passed }: { passed: Passed }, note: Message): void {
  for (const call of passed.get(keyOf(note)) ?? []) ctx.cancelCall(call, true);
}
