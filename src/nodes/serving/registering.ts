/** The part of a node that keeps it listed at a registry: it registers, sends heartbeats, and deregisters. */
import { real, ref, US_PER_MS } from '../../kernel/index';
import type { CallEnd, Context, EventHandle, Timer } from '../../kernel/index';
import type { RegistryMessages } from './messages';

export const registeringParams = {
  registersAt: ref({
    title: 'Registers at',
    help: 'The registry where callers find this node. Empty means none.',
  }),
  heartbeatMs: real({
    title: 'Heartbeat interval',
    help: 'Time between two renewals of the lease at the registry.',
    unit: 'ms',
    min: 10,
    max: 600_000,
    default: 3000,
    low: 'most of the traffic would be heartbeats.',
    logScale: true,
  }),
};

type RegisteringContext = Pick<
  Context<typeof registeringParams, RegistryMessages>,
  'params' | 'call' | 'usePolicies' | 'setTimer' | 'repeatTimer' | 'cancelTimer'
>;

export type Registration = { at: string; everyMs: number; timer: EventHandle };

/** The name of the timer, the key of the policies, and the data of the calls. */
export const HEARTBEAT = 'heartbeat';

const CALL = { policies: HEARTBEAT, data: HEARTBEAT, control: true };
const TIMEOUT = [{ id: 'timeout', params: { timeoutMs: 2000 } }];

/**
 * Registers or deregisters, as the parameters say. Call it at the start, and when they or `isWanted` change.
 * @returns null when the node is not registered
 */
export function keepRegistered(
  ctx: RegisteringContext,
  before: Registration | null,
  isWanted = true,
): Registration | null {
  const at = isWanted ? ctx.params.registersAt : '';
  const everyMs = ctx.params.heartbeatMs;
  if (before?.at === at && before.everyMs === everyMs) return before;
  if (before) ctx.cancelTimer(before.timer);
  if (before && before.at !== at) ctx.call(before.at, 'deregister', null, CALL);
  if (at === '') return null;
  ctx.usePolicies(HEARTBEAT, TIMEOUT);
  ctx.call(at, 'register', { everyMs }, CALL);
  return { at, everyMs, timer: ctx.setTimer(HEARTBEAT, everyMs * US_PER_MS) };
}

export function onHeartbeatTimer(ctx: RegisteringContext, own: Registration | null, timer: Timer): void {
  if (!own) return;
  own.timer = ctx.repeatTimer(timer, own.everyMs * US_PER_MS);
  ctx.call(own.at, 'heartbeat', null, CALL);
}

/** A registry that refuses a heartbeat has forgotten the node. */
export function onHeartbeatOutcome(ctx: RegisteringContext, own: Registration | null, end: CallEnd): void {
  if (own && end.type === 'heartbeat' && end.status === 'rejected')
    ctx.call(own.at, 'register', { everyMs: own.everyMs }, CALL);
}
