/** Locks of a participant. The work begins when the lock is granted, and is given up when the wait is too long. */
import { NO_EVENT, US_PER_MS } from '../../../kernel/index';
import { lock, unlock } from '../../../patterns/two-phase-commit/index';
import type { ClientRequest } from '../messages';
import type { ParticipantContext, ParticipantState } from './state';
import { sayGranted } from './steps';

/** A transaction or another request needs the lock of a row. */
export function claim(ctx: ParticipantContext, state: ParticipantState, row: number, who: number): void {
  if (lock(state.locks, row, who)) work(ctx, state, who);
  else {
    const claimant = state.parts.get(who) ?? state.guests.get(who);
    const limitUs = ctx.params.lockTimeoutMs * US_PER_MS;
    if (claimant !== undefined) claimant.patience = ctx.setTimer('lock', limitUs, who);
  }
}

function work(ctx: ParticipantContext, state: ParticipantState, who: number): void {
  const part = state.parts.get(who);
  const claimant = part ?? state.guests.get(who);
  if (claimant === undefined) return;
  ctx.cancelTimer(claimant.patience);
  claimant.patience = NO_EVENT;
  if (part !== undefined) part.lockedAtUs = ctx.nowUs;
  ctx.work('part', ctx.params.workTimeMs * US_PER_MS, who);
}

/** Releases a row. The request that has waited longest gets the lock. */
export function release(ctx: ParticipantContext, state: ParticipantState, row: number, who: number): void {
  const next = unlock(state.locks, row, who);
  if (next !== 0) work(ctx, state, next);
}

/** Accepts a request that only concerns this participant. */
export function welcome(ctx: ParticipantContext, state: ParticipantState, message: ClientRequest): void {
  const { key: row = 0 } = message.body ?? {};
  const who = --state.lastGuest;
  state.guests.set(who, { message, row, patience: NO_EVENT });
  claim(ctx, state, row, who);
}

/** Ends such a request: it was served, or has waited too long. */
export function seeOff(ctx: ParticipantContext, state: ParticipantState, who: number, served: boolean): void {
  const guest = state.guests.get(who);
  if (guest === undefined) return;
  state.guests.delete(who);
  release(ctx, state, guest.row, who);
  if (served && ctx.isStepping) ctx.step(sayGranted, { state, row: guest.row });
  ctx.reply(guest.message, served ? 'completed' : 'rejected');
}
