/** The acceptor: all that keeps Paxos safe when proposers compete. Rules [PAX2] to [PAX4]. */
import { chosenFrom, follow } from './learner';
import { isHigher, isSame, type MessageOfType, type Vote } from './messages';
import type { PaxosServer } from './server';
import { send, type Turn } from './turn';

/** Phase 1: promises to vote in no lower ballot, and reports the votes so far. */
export function onPrepare(server: PaxosServer, { ballot, from }: MessageOfType<'prepare'>, turn: Turn): void {
  const { durable } = server;
  if (isHigher(durable.promised, ballot)) {
    turn.facts?.push({ type: 'refused', ballot, promised: durable.promised, slot: null });
    send(server, ballot.by, { type: 'refused', ballot: durable.promised }, turn);
    return;
  }
  const before = durable.promised;
  durable.promised = ballot;
  turn.effects.push({ type: 'persist' }, { $shared: true, type: 'promised', ballot });
  const votes = [...durable.votes.values()].filter(({ slot }) => slot >= from);
  const promise = { type: 'promise', ballot, from, chosen: chosenFrom(server, from), votes } as const;
  turn.facts?.push({ type: 'promised', promise, isRepeated: isSame(before, ballot) });
  send(server, ballot.by, promise, turn);
}

/** Phase 2: votes for the value, unless it has promised a higher ballot. */
export function onAccept(
  server: PaxosServer,
  { ballot, slot, value, learnt }: MessageOfType<'accept'>,
  turn: Turn,
): void {
  const { durable, settings } = server;
  if (isHigher(durable.promised, ballot)) {
    turn.facts?.push({ type: 'refused', ballot, promised: durable.promised, slot });
    send(server, ballot.by, { type: 'refused', ballot: durable.promised }, turn);
    return;
  }
  // The server may have missed phase 1 of this ballot. Without the promise, a lower ballot could overwrite the vote.
  if (!settings.votesWithoutPromise) durable.promised = ballot;
  const vote: Vote = { $shared: true, slot, ballot, value };
  turn.facts?.push({
    type: 'voted',
    vote,
    before: durable.votes.get(slot) ?? null,
    isLearnt: slot <= durable.log.length,
  });
  if (slot > durable.log.length) durable.votes.set(slot, vote);
  turn.effects.push({ type: 'persist' }, { $shared: true, type: 'voted', vote });
  send(server, ballot.by, { type: 'accepted', ballot, slot }, turn);
  if (ballot.by !== server.id) follow(server, ballot, learnt, turn);
}
