/**
 * A lease from the view of its holder. A single lock server decides alone; with several servers a majority must
 * agree. All times are those of the holder's own clock. Rules [LE5] … in `SPEC.md`.
 */
import { changeOf, nextState, type Change } from '../machine/index';
import { compiled, type LeaseEvent, type LeaseStateName } from './machine';

/** One request to all lock servers at the same time, to get or renew the lease. */
export type Round = {
  number: number;
  sentAtUs: number;
  servers: number;
  agreed: number;
  refused: number;
  silent: number;
  /** Token of the only server. Null with several servers, because their tokens have no common order. */
  token: number | null;
};

export type Lease = {
  mode: LeaseStateName;
  /** The owner of the lock. It is new for each request, so a late release cannot free another holder's lock. */
  owner: string;
  /** Fencing token; null while there is none. */
  token: number | null;
  /** The end of the trust time, while the lease is held. */
  trustedUntilUs: number;
  /** The time of the last request to get or renew the lease. */
  askedAtUs: number;
  /** The current request; null when there is none. */
  round: Round | null;
  rounds: number;
};

/** The answer of a lock server, or its silence. */
export type Answer = { agrees: true; token: number } | { agrees: false; isSilent: boolean };

/** The state of the lease after an answer. `open`: not decided yet; `late`: all servers agreed, but too late. */
export type LeaseVerdict = 'open' | 'granted' | 'renewed' | 'denied' | 'late' | 'lost' | 'unsure';

export type Answered = {
  verdict: LeaseVerdict;
  /** The change of state; null when there was none. */
  change: Change | null;
};

const OPEN: Answered = { verdict: 'open', change: null };

/** No lease, and no request for one. */
export function createLease(): Lease {
  return { mode: 'without', owner: '', token: null, trustedUntilUs: 0, askedAtUs: 0, round: null, rounds: 0 };
}

/** The number of servers that must agree. */
export function majorityOf(servers: number): number {
  return Math.floor(servers / 2) + 1;
}

function step(lease: Lease, event: LeaseEvent): Change | null {
  const [from, next] = [lease.mode, nextState(compiled, lease.mode, event)];
  lease.mode = next.to;
  if (next.to === 'without') {
    lease.token = null;
    lease.round = null;
  }
  return from === next.to ? null : changeOf(from, event, next);
}

/** Starts asking for the lease. */
export function wantLease(lease: Lease): Change | null {
  return step(lease, { type: 'ask' });
}

/**
 * Starts a request to all servers.
 * @param owner the owner of the lock, unless the holder only renews its lease
 * @returns the number of the request, which answers must contain
 */
export function askServers(lease: Lease, servers: number, clockUs: number, owner: string): number {
  const number = ++lease.rounds;
  if (lease.mode !== 'holding') lease.owner = owner;
  lease.askedAtUs = clockUs;
  lease.round = { number, sentAtUs: clockUs, servers, agreed: 0, refused: 0, silent: 0, token: null };
  return number;
}

/** Tells whether the holder may act on the lease at this time of its clock. */
export function trustsLease({ mode, trustedUntilUs }: Lease, clockUs: number): boolean {
  return mode === 'holding' && clockUs < trustedUntilUs;
}

/**
 * Handles an answer to a request. Answers to an earlier request are ignored. @param trustUs the time for which a
 * lease is trusted, counted from its request
 */
export function answerLease(
  lease: Lease,
  number: number,
  answer: Answer,
  trustUs: number,
  clockUs: number,
): Answered {
  const { round } = lease;
  if (round?.number !== number) return OPEN;
  tally(round, answer);
  const majority = majorityOf(round.servers);
  const enoughAgree = round.agreed >= majority;
  const cannotAgree = round.agreed + (round.servers - heard(round)) < majority;
  if (!enoughAgree && !cannotAgree) return OPEN;
  const isInTime = clockUs < round.sentAtUs + trustUs;
  const isTaken = round.refused > round.servers - majority;
  const was = lease.mode;
  if (enoughAgree && isInTime) {
    lease.trustedUntilUs = round.sentAtUs + trustUs;
    lease.token = round.token;
  }
  lease.round = null;
  const change = step(lease, { type: 'answered', enoughAgree, isInTime, isTaken });
  return { verdict: verdictOf(was === 'holding', enoughAgree, isInTime, isTaken), change };
}

function tally(round: Round, answer: Answer): void {
  if (answer.agrees) {
    round.agreed++;
    if (round.servers === 1) round.token = answer.token;
  } else if (answer.isSilent) round.silent++;
  else round.refused++;
}

function heard({ agreed, refused, silent }: Round): number {
  return agreed + refused + silent;
}

function verdictOf(
  wasHolding: boolean,
  enoughAgree: boolean,
  isInTime: boolean,
  isTaken: boolean,
): LeaseVerdict {
  if (enoughAgree && isInTime) return wasHolding ? 'renewed' : 'granted';
  if (wasHolding) return isTaken ? 'lost' : 'unsure';
  return enoughAgree ? 'late' : 'denied';
}

/** Ends an expired lease. @returns the change, or null while the lease is still trusted or not held */
export function runOut(lease: Lease, clockUs: number): Change | null {
  return lease.mode !== 'holding' || clockUs < lease.trustedUntilUs ? null : step(lease, { type: 'runOut' });
}

/** Gives the lease up and stops asking for it. */
export function letGo(lease: Lease): Change | null {
  return step(lease, { type: 'letGo' });
}
