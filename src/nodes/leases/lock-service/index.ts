/**
 * A lock service: stores the holder of each lock, releases locks that have expired on its own clock, and gives each
 * grant a fencing token. Locks and the last token are on its disk.
 */
import { counter, defineNode, gauge, onOff, US_PER_MS } from '../../../kernel/index';
import type { Asked, Context, Timer } from '../../../kernel/index';
import {
  acquire,
  createLockTable,
  lockAt,
  renew,
  unlock,
  type Grant,
  type LockTable,
} from '../../../patterns/lease/index';
import { stationParams } from '../../toolkit/params/station';
import { createStation } from '../../toolkit/station';
import { workerPool } from '../../toolkit/traits/worker-pool';
import { LOCK_SERVICE } from '../kinds';
import type { LockMessages, LockRequest } from '../messages';
import type { Request, LockServiceState } from './state';

const lockServiceParams = {
  ...stationParams,
  queueCapacity: { ...stationParams.queueCapacity, default: 100 },
  serviceTimeMs: { ...stationParams.serviceTimeMs, default: 2 },
  forgets: onOff({
    title: 'Keep locks in memory only',
    help: 'After a crash, the service has forgotten all locks, and its tokens start at 1 again.',
    default: false,
    breaks: 'after a crash, a lock is free although a client still has it',
  }),
  showsLease: onOff({
    title: 'Show as a lease',
    help: 'The card shows the lock as a leader’s lease, and counts down the time that is left.',
    default: false,
  }),
};

export type ServiceContext = Context<typeof lockServiceParams, LockMessages>;

function onStart(ctx: ServiceContext, { durable }: LockServiceState): void {
  for (const name of durable.locks.keys()) watchEnd(ctx, durable, name);
  ctx.gauge('held', durable.locks.size);
}

/** A request takes effect at one moment, the end of the work. */
function decide(ctx: ServiceContext, state: LockServiceState, message: Request): void {
  const { durable } = state;
  const answer = message.type === 'unlock' ? free(ctx, durable, message.body) : grant(ctx, durable, message);
  ctx.gauge('held', durable.locks.size);
  ctx.stateChanged();
  ctx.reply(message, 'completed', { ...answer });
}

function grant(
  ctx: ServiceContext,
  table: LockTable,
  { type, body }: Asked<LockMessages, 'acquire' | 'renew'>,
): Grant {
  const { lock, owner, ttlMs } = body;
  const last = table.lastToken;
  const ask = type === 'acquire' ? acquire : renew;
  const answer = ask(table, lock, owner, ttlMs * US_PER_MS, ctx.clockUs());
  if (table.lastToken > last) {
    table.lastGrantUs = ctx.clockUs();
    ctx.count('granted');
    watchEnd(ctx, table, lock);
  } else if (!answer.granted) ctx.count('denied');
  return answer;
}

/** Sets the timer for the expiry of a lock. A renewed lock is checked again. */
function watchEnd(ctx: ServiceContext, { locks }: LockTable, name: string): void {
  const lock = locks.get(name);
  if (lock === undefined) return;
  const { owner, untilUs } = lock;
  ctx.setTimer('runs out', Math.max(0, untilUs - ctx.clockUs()), { name, owner });
}

function expire(ctx: ServiceContext, { durable }: LockServiceState, { data }: Timer): void {
  const { name, owner } = data as { name: string; owner: string };
  if (durable.locks.get(name)?.owner !== owner) return;
  if (lockAt(durable, name, ctx.clockUs()) !== null) {
    watchEnd(ctx, durable, name);
    return;
  }
  durable.locks.delete(name);
  ctx.count('ranOut');
  ctx.gauge('held', durable.locks.size);
  ctx.log(`the lock of ${nameOf(owner)} has expired`, { about: nameOf(owner) });
  ctx.stateChanged();
}

function free(
  ctx: ServiceContext,
  table: LockTable,
  { lock, owner }: Pick<LockRequest, 'lock' | 'owner'>,
): { freed: boolean } {
  const freed = unlock(table, lock, owner, ctx.clockUs());
  return { freed: freed !== null };
}

/** The node of an owner: `c1` of `c1#4711`. */
export function nameOf(owner: string): string {
  return owner.split('#')[0];
}

export const kind = defineNode({
  kind: LOCK_SERVICE,
  title: 'Lock service',
  params: lockServiceParams,
  metrics: {
    held: gauge('locks', 'locks held by clients', 'neither', 'knowledge'),
    granted: counter('locks', 'locks granted to a new owner', 'more'),
    denied: counter('questions', 'requests rejected because another client has the lock', 'less'),
    ranOut: counter('locks', 'locks that expired', 'less'),
  },
  // A probe gets its answer without the load.
  traits: [{ ...workerPool(['acquire', 'renew', 'unlock'], decide), onProbe: undefined }],
  disk: () => createLockTable(),
  state: ({ params }, kept): LockServiceState => ({
    station: createStation(),
    durable: params.forgets ? createLockTable() : kept,
  }),
  onStart,
  timers: { 'runs out': expire },
  actions: {
    expire: {
      title: 'Release all locks',
      help: 'Deletes all locks, as an operator could do. The clients that have them are not told.',
      refuse: ({ durable }: LockServiceState) => (durable.locks.size === 0 ? 'No client has a lock.' : null),
      run: (ctx: ServiceContext, { durable }: LockServiceState) => {
        durable.locks.clear();
        ctx.gauge('held', 0);
        ctx.log('all locks were deleted by an operator');
        ctx.stateChanged();
        return null;
      },
    },
  },
});
