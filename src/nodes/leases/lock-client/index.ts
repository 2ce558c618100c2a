/**
 * A client that increments a shared number under a lock: it acquires the lock, reads, works, writes, and releases the
 * lock. It may pause at the worst moment, just before the write.
 */
import { counter, defineNode, histogram, isGood, NO_EVENT, US_PER_MS } from '../../../kernel/index';
import type { Context, Ended, EventHandle, Handler, Handlers, Timer } from '../../../kernel/index';
import { trustsLease } from '../../../patterns/lease/index';
import { timeUs } from '../../toolkit/params/distribution';
import { timeout } from '../../toolkit/traits/timeout';
import { scaleUsers } from '../../toolkit/traits/users';
import { pendingWhile } from '../../toolkit/outcomes';
import { termsOf } from '../lease-params';
import {
  createLeasing,
  isLeaseOutcome,
  leaseHolder,
  leaseTimers,
  leaveLease,
  onLeaseOutcome,
  onLeaseTimer,
  seekLease,
} from '../leasing';
import type { LeaseTerms } from '../leasing';
import type { LeaseMessages, StorageRequest } from '../messages';
import { LOCK_CLIENT } from '../kinds';
import { lockClientParams } from './params';
import type { LockClientState } from './state';

type ClientContext = Context<typeof lockClientParams, LeaseMessages>;

const LOCK = 'counter';
const STORAGE = 'storage';
/** Unix time at which the clocks of a run begin, in milliseconds: 1 January 2026. */
const CLOCKS_BEGIN_MS = 1_767_225_600_000;

function createState(): LockClientState {
  return {
    leasing: createLeasing(LOCK, true),
    phase: 'resting',
    request: 0,
    startedAtUs: 0,
    read: null,
    givesUp: NO_EVENT,
    user: 0,
    active: new Set([0]),
    queue: [],
    work: NO_EVENT,
    call: 0,
    stallsNext: false,
    missed: [],
    done: 0,
    note: '',
  };
}

function terms(ctx: ClientContext): LeaseTerms {
  const { params } = ctx;
  const { minds, freesBlindly } = params;
  const own = termsOf(params, { minds, freesBlindly, retryJitter: 0.5 });
  if (params.sendsInstant) own.ttlMs += CLOCKS_BEGIN_MS + ctx.clockUs() / US_PER_MS;
  return own;
}

/** A user begins an update. The process has one lease, so the further users of a spike queue for it. */
function begin(ctx: ClientContext, state: LockClientState, { data }: Timer): void {
  const user = Number(data);
  if (user >= scaleUsers(1, ctx.trafficFactor).count) {
    state.active.delete(user);
    return;
  }
  const request = ctx.beginRequest();
  state.queue.push({ user, request, startedAtUs: ctx.nowUs, givesUp: setLockTimeout(ctx, request) });
  if (state.phase === 'resting') lockForNext(ctx, state);
}

function setLockTimeout(ctx: ClientContext, request: number): EventHandle {
  return ctx.setTimer('gives up', ctx.params.patienceMs * US_PER_MS, request);
}

function lockForNext(ctx: ClientContext, state: LockClientState): void {
  const next = state.queue.shift();
  if (next === undefined) return;
  Object.assign(state, next);
  lock(ctx, state);
}

function lock(ctx: ClientContext, state: LockClientState): void {
  state.phase = 'locking';
  state.read = null;
  seekLease(ctx, state.leasing, terms(ctx), state.request);
}

function finish(ctx: ClientContext, state: LockClientState, status: 'completed' | 'timedOut'): void {
  leaveLease(ctx, state.leasing, terms(ctx));
  ctx.cancelTimer(state.givesUp);
  ctx.endRequest(status, state.startedAtUs);
  state.phase = 'resting';
  state.request = 0;
  rest(ctx, state, state.user);
  lockForNext(ctx, state);
}

function giveUp(ctx: ClientContext, state: LockClientState, { data }: Timer): void {
  const index = state.queue.findIndex(({ request }) => request === data);
  state.note = 'timed out waiting for the lock';
  if (index >= 0) {
    const [{ user, startedAtUs }] = state.queue.splice(index, 1);
    ctx.endRequest('timedOut', startedAtUs);
    rest(ctx, state, user);
  } else finish(ctx, state, 'timedOut');
}

function rest(ctx: ClientContext, { active }: LockClientState, user: number): void {
  const { count, pace } = scaleUsers(1, ctx.trafficFactor);
  if (user >= count) {
    active.delete(user);
    return;
  }
  active.add(user);
  ctx.setTimer('next', ctx.sample('think', timeUs(ctx.params.thinkMs / pace, 'exponential', 1)), user);
}

/** The lease ended before the update was done. The value that was read may be old, so the client begins again. */
function startOver(ctx: ClientContext, state: LockClientState, why: string): void {
  state.note = why;
  ctx.cancelWork(state.work);
  if (state.call !== 0) ctx.cancelCall(state.call);
  state.call = 0;
  leaveLease(ctx, state.leasing, terms(ctx));
  state.givesUp = setLockTimeout(ctx, state.request);
  lock(ctx, state);
}

function ask(ctx: ClientContext, state: LockClientState, type: 'read' | 'write', body: StorageRequest): void {
  state.phase = type === 'read' ? 'reading' : 'writing';
  state.call = ctx.call(ctx.params.storage, type, { ...body }, { policies: STORAGE, request: state.request });
}

function onOutcome(ctx: ClientContext, state: LockClientState, end: Ended<LeaseMessages>): void {
  if (isLeaseOutcome(end)) {
    const { token } = state.leasing.lease;
    const verdict = onLeaseOutcome(ctx, state.leasing, terms(ctx), end);
    if (verdict === 'granted') {
      ctx.cancelTimer(state.givesUp);
      ctx.observe('waitMs', (ctx.nowUs - state.startedAtUs) / US_PER_MS);
      ask(ctx, state, 'read', { object: LOCK, token: state.leasing.lease.token });
    } else if (verdict === 'lost' && canStartOver(state)) {
      startOver(ctx, state, `lost its lock ${token ?? ''}`);
    }
    return;
  }
  if (end.status === 'cancelled') return;
  state.call = 0;
  const { answer } = end;
  if (isGood(end.status) && answer !== null) {
    if (end.type === 'read') {
      const { value, version } = answer;
      state.read = { value, version, token: state.leasing.lease.token };
      state.phase = 'working';
      state.work = ctx.work('update', ctx.params.workMs * US_PER_MS);
    } else {
      state.done++;
      finish(ctx, state, 'completed');
    }
  } else if (answer !== null) {
    ctx.count('tooLate');
    const token = state.read?.token ?? state.leasing.lease.token;
    startOver(ctx, state, `rejected: token ${String(token)} is lower than ${answer.highest}`);
  } else finish(ctx, state, 'timedOut');
}

/** A write in flight may take effect, so its answer decides. */
function canStartOver({ phase }: LockClientState): boolean {
  return phase === 'reading' || phase === 'working';
}

function writeOrStall(ctx: ClientContext, state: LockClientState): void {
  const { minds, stallRatio, stallMs } = ctx.params;
  if (minds && !trustsLease(state.leasing.lease, ctx.clockUs())) {
    startOver(ctx, state, 'its lock expired while it worked');
    return;
  }
  const stalls = state.stallsNext || (stallRatio > 0 && ctx.uniform('stall') < stallRatio);
  state.stallsNext = false;
  if (!stalls) {
    write(ctx, state);
    return;
  }
  state.phase = 'stalled';
  ctx.count('stalls');
  ctx.log(`pauses for ${stallMs} ms just before its write`);
  ctx.setTimer('wakes', stallMs * US_PER_MS);
}

function write(ctx: ClientContext, state: LockClientState): void {
  const { value, version, token } = state.read ?? { value: 0, version: 0, token: null };
  ask(ctx, state, 'write', { object: LOCK, token, value: value + 1, basedOn: version });
}

function keepLease(ctx: ClientContext, state: LockClientState, timer: Timer): void {
  const hasEnded = onLeaseTimer(ctx, state.leasing, terms(ctx), timer);
  if (hasEnded && canStartOver(state)) startOver(ctx, state, 'its lock expired');
}

function whenAwake(handle: Handler<ClientContext, LockClientState, Timer>): typeof handle {
  return (ctx, state, timer) => {
    if (state.phase === 'stalled') state.missed.push(timer);
    else handle(ctx, state, timer);
  };
}

const timers: Handlers<ClientContext, LockClientState, Timer> = {
  ...leaseTimers(whenAwake(keepLease)),
  next: whenAwake(begin),
  'gives up': whenAwake(giveUp),
  wakes: (ctx, state) => {
    // The client continues where it stopped, and only then reads its clock.
    write(ctx, state);
    for (const timer of state.missed.splice(0)) timers[timer.name](ctx, state, timer);
  },
};

function callUsers(ctx: ClientContext, state: LockClientState): void {
  const { count } = scaleUsers(1, ctx.trafficFactor);
  for (let user = 0; user < count; user++) if (!state.active.has(user)) rest(ctx, state, user);
}

export const kind = defineNode({
  kind: LOCK_CLIENT,
  title: 'Lock client',
  isSource: true,
  params: lockClientParams,
  metrics: {
    waitMs: histogram('ms', 'time that an update waited for the lock', 'less'),
    stalls: counter('times', 'long pauses', 'less'),
    tooLate: counter('requests', 'requests that the storage rejected because of a stale token', 'less'),
  },
  traits: [leaseHolder, timeout(STORAGE, 'storageTimeoutMs')],
  state: createState,
  onStart: (ctx, state) => {
    ctx.setTimer('next', ctx.params.thinkMs * US_PER_MS * ctx.uniform('start') * 0.5, 0);
    callUsers(ctx, state);
  },
  timers,
  works: { update: writeOrStall },
  onOutcome,
  onParams: callUsers,
  actions: {
    stall: {
      title: 'Pause before its next write',
      help: 'The process pauses for the length of a long pause when it has the lock and is about to write.',
      refuse: ({ phase, stallsNext }: LockClientState) =>
        phase === 'stalled' || stallsNext ? 'The process is paused or is about to pause.' : null,
      outcome: ({ state }) => pendingWhile(state.stallsNext, 'it has not come to a write yet'),
      run: (_ctx: ClientContext, state: LockClientState) => {
        state.stallsNext = true;
        return null;
      },
    },
  },
  roots: ['next'],
});
