/** The three phases by which replicas agree on the request under a number: pre-prepare, prepare, commit. */
import { changeOf, nextState } from '../machine/index';
import { execute, reply } from './execution';
import { confirmRival, noteSuccess } from './liars';
import { phaseMachine, type PhaseEvent } from './machine';
import type { Proposal } from './messages';
import { highWaterMark, primaryOf, quorumOf, slotOf, tallyOf, type Replica, type Slot } from './replica';
import { sendToAll, type Turn } from './turn';

/** Only messages of the present view count, and only for numbers between the water marks. */
function isCurrent(replica: Replica, { view, seq }: Proposal): boolean {
  const { durable } = replica;
  const isAhead = view > durable.view || (view === durable.view && seq > highWaterMark(replica));
  replica.hasMissed ||= isAhead;
  return !isAhead && view === durable.view && seq > durable.stable.seq;
}

export function onPrePrepare(replica: Replica, from: string, proposal: Proposal, turn: Turn): void {
  const { members, isChanging } = replica.durable;
  if (isCurrent(replica, proposal) && !isChanging && from === primaryOf(members, proposal.view))
    accept(replica, proposal, turn);
}

/** A replica signs the first request that the primary proposes for a number, and no second one. */
export function accept(replica: Replica, proposal: Proposal, turn: Turn): void {
  const slot = slotOf(replica, proposal.seq);
  turn.facts?.push({ type: 'offered', proposal, signed: slot.proposal });
  if (!step(slot, proposal, { type: 'prePrepare' }, turn)) return;
  slot.proposal = proposal;
  if (replica.settings.behaviour === 'wrong-replies') reply(replica, proposal.request, turn);
  if (replica.role === 'backup') sendToAll(replica, { type: 'prepare', proposal }, turn);
  else advance(replica, slot, turn);
}

export function onVote(
  replica: Replica,
  from: string,
  type: 'prepare' | 'commit',
  proposal: Proposal,
  turn: Turn,
): void {
  if (!isCurrent(replica, proposal)) return;
  // The pre-prepare is the signature of the primary. A prepare from it would count twice.
  if (type === 'prepare' && from === primaryOf(replica.durable.members, proposal.view)) return;
  const slot = slotOf(replica, proposal.seq);
  const voters = tallyOf(slot, proposal.request)[type];
  if (voters.includes(from)) return;
  voters.push(from);
  turn.facts?.push({ type: 'gotVote', from, vote: type, proposal, signed: slot.proposal, phase: slot.phase });
  if (replica.settings.behaviour === 'accomplice') confirmRival(replica, slot, proposal, turn);
  if (type === 'commit' && voters.length === quorumOf(replica)) noteSuccess(replica, slot, turn);
  advance(replica, slot, turn);
}

function advance(replica: Replica, slot: Slot, turn: Turn): void {
  const { proposal } = slot;
  if (!proposal) return;
  const { prepare, commit } = tallyOf(slot, proposal.request);
  const quorum = quorumOf(replica);
  turn.facts?.push({ type: 'counted', signatures: 1 + prepare.length, commits: commit.length });
  if (step(slot, proposal, { type: 'prepares', hasQuorum: 1 + prepare.length >= quorum }, turn)) {
    replica.durable.prepared.set(proposal.seq, proposal);
    sendToAll(replica, { type: 'commit', proposal }, turn);
    if (replica.settings.executesPrepared) execute(replica, turn);
  } else if (step(slot, proposal, { type: 'commits', hasQuorum: commit.length >= quorum }, turn))
    execute(replica, turn);
}

/** @returns whether the number has reached its next phase */
function step(slot: Slot, proposal: Proposal, event: PhaseEvent, { effects }: Turn): boolean {
  const next = nextState(phaseMachine, slot.phase, event);
  if (next.taken || next.refused.length > 0)
    effects.push({ type: 'phase', seq: proposal.seq, change: changeOf(slot.phase, event, next) });
  if (next.taken) effects.push({ $shared: true, type: 'reached', phase: next.to, proposal });
  slot.phase = next.to;
  return next.taken;
}
