/** The learner: it finds out what is chosen, and applies it in the order of the slots. Rules [PAX9] to [PAX11]. */
import { applyCommand } from '../raft/store';
import { isHigher, isSame, type Ballot, type MessageOfType, type Value } from './messages';
import { quorumOf, type PaxosServer } from './server';
import { keepPatient, send, type Turn } from './turn';

/** The most values in one message to a server that is behind. */
const MOST_SENT = 500;

/** The learnt values from a slot on. */
export function chosenFrom({ durable: { log } }: PaxosServer, from: number, most = Infinity): Value[] {
  return log.items.slice(from - 1, Math.min(log.length, from - 1 + most));
}

/** Learns the value of the next slot. */
function learn(server: PaxosServer, value: Value, turn: Turn): void {
  const { durable, proposals, wish } = server;
  const { log } = durable;
  // Checkpoints share the items, and another run from the same checkpoint may have appended to them.
  if (log.items.length !== log.length) log.items = log.items.slice(0, log.length);
  log.items.push(value);
  const slot = ++log.length;
  const proposal = proposals.get(slot);
  const token = proposal?.token ?? null;
  server.lastVoters[slot % server.lastVoters.length] = proposal?.voters ?? null;
  durable.votes.delete(slot);
  proposals.delete(slot);
  turn.effects.push({ $shared: true, type: 'learnt', slot, value });
  const outcome = value.command && applyCommand(durable.store, { index: slot, ...value.command }, false);
  if (token !== null) {
    const answer = outcome
      ? ({ outcome: 'done', result: outcome.result, index: outcome.index } as const)
      : ({ outcome: 'unknown', leader: server.id } as const);
    turn.effects.push({ type: 'respond', token, answer });
  }
  if (wish?.slot !== slot) return;
  server.wish = null;
  turn.effects.push({ $shared: true, type: 'wishEnded', isChosen: value.name === wish.name });
  keepPatient(server, turn);
}

/** Learns values that another server has learnt. */
export function learnFrom(server: PaxosServer, from: number, chosen: readonly Value[], turn: Turn): void {
  chosen.forEach((value, i) => {
    if (from + i === server.durable.log.length + 1) learn(server, value, turn);
  });
}

/** A value is chosen when a quorum has voted for it in one ballot. That stays true when the ballot is over. */
export function onAccepted(
  server: PaxosServer,
  voter: string,
  { ballot, slot }: MessageOfType<'accepted'>,
  turn: Turn,
): void {
  const { durable, proposals } = server;
  const proposal = isSame(ballot, durable.own) ? proposals.get(slot) : undefined;
  if (proposal === undefined || proposal.voters.includes(voter)) {
    turn.facts?.push({ type: 'needless', from: voter });
    return;
  }
  const { value, voters } = proposal;
  voters.push(voter);
  turn.facts?.push({
    type: 'gotVote',
    voter,
    slot,
    value,
    voters: [...voters],
    needs: quorumOf(server, 'voteQuorum'),
  });
  for (;;) {
    const next = proposals.get(durable.log.length + 1);
    if (next === undefined || next.voters.length < quorumOf(server, 'voteQuorum')) return;
    learn(server, next.value, turn);
    keepPatient(server, turn);
  }
}

/**
 * The leader has learnt the slots up to one. It proposes only one value for each, so a vote in its ballot is a vote
 * for the chosen value. A vote in another ballot may be for another value.
 */
export function follow(server: PaxosServer, ballot: Ballot, learnt: number, turn: Turn): void {
  const { log, votes } = server.durable;
  if (isHigher(server.highest, ballot)) return;
  server.leader = ballot.by;
  keepPatient(server, turn);
  while (log.length < learnt) {
    const vote = votes.get(log.length + 1);
    if (vote === undefined || !isSame(vote.ballot, ballot)) return;
    learn(server, vote.value, turn);
  }
}

export function onHeartbeat(
  server: PaxosServer,
  { ballot, learnt }: MessageOfType<'heartbeat'>,
  turn: Turn,
): void {
  if (isHigher(server.highest, ballot)) {
    turn.facts?.push({ type: 'outdated', ballot, highest: server.highest });
    send(server, ballot.by, { type: 'refused', ballot: server.highest }, turn);
    return;
  }
  turn.facts?.push({ type: 'heard', ballot });
  follow(server, ballot, learnt, turn);
  const from = server.durable.log.length + 1;
  if (from <= learnt) send(server, ballot.by, { type: 'lacks', ballot, from }, turn);
}

export function onLacks(
  server: PaxosServer,
  asker: string,
  { ballot, from }: MessageOfType<'lacks'>,
  turn: Turn,
): void {
  send(server, asker, { type: 'chosen', ballot, from, chosen: chosenFrom(server, from, MOST_SENT) }, turn);
}

/** A leader learns only from its own ballot, because its followers rely on that. */
export function onChosen(server: PaxosServer, { from, chosen }: MessageOfType<'chosen'>, turn: Turn): void {
  if (server.role !== 'leader') learnFrom(server, from, chosen, turn);
}
