/**
 * Leases on the kernel: the node asks the lock servers, renews, gives up and releases. Any kind of node that must be
 * the only one to do something can use this. The node passes its timers to `onLeaseTimer` and the ends of its calls
 * to `onLeaseOutcome`.
 */
import { counter, gauge, isAnswered, NO_EVENT, US_PER_MS, withHarm } from '../../kernel/index';
import type {
  Context,
  Ended,
  EventHandle,
  Handler,
  Handlers,
  StateChange,
  ParamSpecs,
  Timer,
} from '../../kernel/index';
import type { MachineView } from '../display/index';
import {
  answerLease,
  askServers,
  createLease,
  leaseChart,
  letGo,
  runOut,
  wantLease,
  type Answer,
  type Lease,
  type LeaseVerdict,
  type LockRequest,
} from '../../patterns/lease/index';
import { timeout } from '../toolkit/traits/timeout';
import type { LeaseMessages, LockEnd, LockMessages } from './messages';

/** The lease of a node, with the data for keeping it. */
export type Leasing = {
  lease: Lease;
  /** The name of the lock. */
  lock: string;
  lastChange: StateChange | null;
  /** The lease is taken and released with each piece of work, so its changes are normal. */
  isRoutine: boolean;
  /** Number of the logical request that waits for the lease or has it; 0 for none. */
  request: number;
  /** The timer of the next request or renewal. */
  next: EventHandle;
  /** The timer for the end of the trust time. */
  end: EventHandle;
};

/** The terms of a lease. */
export type LeaseTerms = {
  /** Node or group of the lock servers. */
  locks: string;
  /** The time to live in requests to lock servers. */
  ttlMs: number;
  trustMs: number;
  /** The interval of renewals; 0 for none. */
  renewMs: number;
  /** The interval of requests while another node has the lock. */
  retryMs: number;
  /** This share of the interval is random, so that many nodes do not ask at the same time. */
  retryJitter: number;
  /** The node ends its lease itself when the trust time is over. */
  minds: boolean;
  /** A deliberate mistake: the node releases the lock whoever holds it. */
  freesBlindly: boolean;
};

type Owner = Pick<
  Context<ParamSpecs, LockMessages>,
  | 'id'
  | 'below'
  | 'call'
  | 'cancelTimer'
  | 'changeState'
  | 'clockUs'
  | 'count'
  | 'gauge'
  | 'members'
  | 'setTimer'
  | 'stateChanged'
  | 'uniform'
>;

const POLICIES = 'locks';
const ASK = 'lease';
const END = 'lease ends';
const OWNERS = 1_000_000;

/** No lease yet. @param isRoutine the lease will be taken and released with each piece of work */
export function createLeasing(lock: string, isRoutine = false): Leasing {
  const timers = { next: NO_EVENT, end: NO_EVENT };
  return { lease: createLease(), lock, lastChange: null, isRoutine, request: 0, ...timers };
}

function note(ctx: Owner, leasing: Leasing, change: ReturnType<typeof letGo>): void {
  if (change === null) return;
  const { lease } = leasing;
  const isWanted = lease.mode !== 'without' || change.event === 'letGo';
  const routine = leasing.isRoutine && isWanted;
  leasing.lastChange = ctx.changeState({ ...change, routine }, '', lease.token ?? undefined);
  ctx.gauge('holding', lease.mode === 'holding' ? 1 : 0);
  if (lease.mode === 'without') {
    ctx.cancelTimer(leasing.next);
    ctx.cancelTimer(leasing.end);
  }
  ctx.stateChanged();
}

/** Asks for the lease until the node has it. @param request the logical request that waits for it */
export function seekLease(ctx: Owner, leasing: Leasing, terms: LeaseTerms, request = 0): void {
  leasing.request = request;
  note(ctx, leasing, wantLease(leasing.lease));
  ask(ctx, leasing, terms);
}

function ask(ctx: Owner, leasing: Leasing, terms: LeaseTerms): void {
  const { lease, lock, request } = leasing;
  const servers = ctx.members(terms.locks);
  const type = lease.mode === 'holding' ? 'renew' : 'acquire';
  const owner = `${ctx.id}#${ctx.below('owner', OWNERS)}`;
  const round = askServers(lease, servers.length, ctx.clockUs(), owner);
  const body = { lock, owner: lease.owner, ttlMs: terms.ttlMs };
  for (const server of servers) ctx.call(server, type, body, { policies: POLICIES, request, data: round });
  if (servers.length === 0) askAfter(ctx, leasing, terms.retryMs, ctx.clockUs());
}

/** Asks again `delayMs` after a time of the node's clock, or at once when that is over. */
function askAfter(ctx: Owner, leasing: Leasing, delayMs: number, sinceUs: number): void {
  ctx.cancelTimer(leasing.next);
  leasing.next = ctx.setTimer(ASK, Math.max(0, sinceUs + delayMs * US_PER_MS - ctx.clockUs()));
}

/** Tells whether a call that has ended was one to a lock server. */
export function isLeaseOutcome(end: Ended<LeaseMessages>): end is LockEnd {
  return end.type === 'acquire' || end.type === 'renew' || end.type === 'unlock';
}

function answerOf(end: Ended<LockMessages, 'acquire' | 'renew'>): Answer {
  if (!isAnswered(end)) return { agrees: false, isSilent: true };
  const grant = end.answer;
  return grant.granted ? { agrees: true, token: grant.token } : { agrees: false, isSilent: false };
}

/** Handles the answer of a lock server, or a timeout. @returns the new state of the lease */
export function onLeaseOutcome(ctx: Owner, leasing: Leasing, terms: LeaseTerms, end: LockEnd): LeaseVerdict {
  const { lease } = leasing;
  const { round } = lease;
  if (end.type === 'unlock' || round === null) return 'open';
  const answer = answerOf(end);
  const clockUs = ctx.clockUs();
  const { verdict, change } = answerLease(
    lease,
    Number(end.data),
    answer,
    terms.trustMs * US_PER_MS,
    clockUs,
  );
  note(ctx, leasing, change);
  switch (verdict) {
    case 'granted':
    case 'renewed':
      ctx.count(verdict === 'granted' ? 'leasesGot' : 'leasesRenewed');
      ctx.stateChanged();
      if (terms.minds) endAfterTrust(ctx, leasing);
      if (terms.renewMs > 0) askAfter(ctx, leasing, terms.renewMs, round.sentAtUs);
      break;
    case 'unsure':
      askAfter(ctx, leasing, Math.min(terms.renewMs, terms.retryMs), round.sentAtUs);
      break;
    case 'denied':
    case 'late':
      retry(ctx, leasing, terms, round);
      break;
    case 'lost':
      ctx.count('leasesLost');
      break;
    case 'open':
  }
  return verdict;
}

/** [LE15] Some servers may have granted the lock. It is released, so that other nodes need not wait until it expires. */
function retry(ctx: Owner, leasing: Leasing, terms: LeaseTerms, round: LockRequest): void {
  const mayBeGranted = round.refused < round.servers;
  if (mayBeGranted) free(ctx, leasing, terms);
  askAfter(ctx, leasing, jittered(ctx, terms), mayBeGranted ? ctx.clockUs() : round.sentAtUs);
}

function jittered(ctx: Owner, { retryMs, retryJitter }: LeaseTerms): number {
  return retryJitter === 0 ? retryMs : retryMs * (1 - retryJitter * ctx.uniform('retry'));
}

function endAfterTrust(ctx: Owner, leasing: Leasing): void {
  ctx.cancelTimer(leasing.end);
  leasing.end = ctx.setTimer(END, Math.max(0, leasing.lease.trustedUntilUs - ctx.clockUs()));
}

/** @returns whether the lease has just ended */
export function onLeaseTimer(ctx: Owner, leasing: Leasing, terms: LeaseTerms, timer: Timer): boolean {
  const { lease } = leasing;
  if (timer.name === ASK) {
    if (lease.mode !== 'without') ask(ctx, leasing, terms);
    return false;
  }
  const change = runOut(lease, ctx.clockUs());
  note(ctx, leasing, change);
  if (change !== null) ctx.count('leasesLost');
  else if (lease.mode === 'holding') endAfterTrust(ctx, leasing);
  return change !== null;
}

/** Stops asking for the lease, and releases it. */
export function leaveLease(ctx: Owner, leasing: Leasing, terms: LeaseTerms): void {
  if (leasing.lease.mode === 'without') return;
  free(ctx, leasing, terms);
  note(ctx, leasing, letGo(leasing.lease));
}

function free(ctx: Owner, { lock, lease, request }: Leasing, terms: LeaseTerms): void {
  const body = { lock, owner: terms.freesBlindly ? '' : lease.owner };
  for (const server of ctx.members(terms.locks))
    ctx.call(server, 'unlock', body, { policies: POLICIES, request });
}

/** The machine of a lease, for the statechart. */
export function leaseMachines({ lease, lastChange }: Leasing): MachineView[] {
  const sinceUs = lastChange?.atUs ?? 0;
  return [{ id: 'lease', title: 'Lease', chart: leaseChart, mode: lease.mode, sinceUs, last: lastChange }];
}

/** The lease for the inspector. */
export function inspectLease({ lease }: Leasing, clockUs: number) {
  const isHeld = lease.mode === 'holding';
  return {
    mode: lease.mode,
    owner: lease.owner,
    token: lease.token ?? 'none',
    askedAgoMs: Math.round((clockUs - lease.askedAtUs) / US_PER_MS),
    trustedForMs: isHeld ? Math.round((lease.trustedUntilUs - clockUs) / US_PER_MS) : 0,
  };
}

/** The node holds leases. Its timers include `leaseTimers`. */
export const leaseHolder = {
  ...timeout(POLICIES, 'lockTimeoutMs'),
  metrics: {
    holding: gauge('', '1 while the node believes that it holds the lease', 'neither', 'memory'),
    leasesGot: counter('times', 'times the node acquired the lease'),
    leasesRenewed: counter('times', 'renewals of the lease'),
    leasesLost: withHarm(counter('times', 'leases that expired before the work was done', 'less'), {
      to: 'capacity',
      one: 'lease expired before its work was done',
      many: 'leases expired before their work was done',
    }),
  },
  events: {
    [ASK]: 'it is time for {me} to request the lease',
    [END]: 'the time for which {me} trusts its lease is over',
  },
};

/** The timers of a lease. `keep` passes them to `onLeaseTimer`. */
export function leaseTimers<C, S>(keep: Handler<C, S, Timer>): Handlers<C, S, Timer> {
  return { [ASK]: keep, [END]: keep };
}
