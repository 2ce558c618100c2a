/** The proposer: phase 1 once for all slots, then phase 2 for each slot. Rules [PAX1] and [PAX5] to [PAX8]. */
import type { ClientCommand } from '../raft/index';
import { learnFrom } from './learner';
import { isHigher, isSame, type Ballot, type MessageOfType, type Value } from './messages';
import { quorumOf, type PaxosServer } from './server';
import { changeRole, keepPatient, send, sendToAll, startPatience, type Turn } from './turn';

const NO_OP = 'no-op';
/** So many proposals are sent again with one heartbeat. */
const MOST_REPEATED = 100;

/** Phase 1, with a ballot above all that the server knows. It is on disk first, so that it is never used twice. */
export function startBallot(server: PaxosServer, turn: Turn): void {
  const { durable, id, wish } = server;
  const ballot: Ballot = {
    $shared: true,
    round: Math.max(server.highest.round, durable.own.round) + 1,
    by: id,
  };
  turn.facts?.push({ type: 'began', was: server.role });
  durable.own = server.highest = ballot;
  changeRole(server, { type: 'patienceEnds' }, turn);
  server.leader = '';
  server.promisers = [];
  server.reported.clear();
  server.proposals.clear();
  const from = durable.log.length + 1;
  turn.effects.push(
    { type: 'persist' },
    { $shared: true, type: 'asked', ballot, slot: from, wanted: wish?.name ?? '' },
  );
  startPatience(server, turn);
  sendToAll(server, { type: 'prepare', ballot, from }, turn);
}

/** For each slot, keeps the reported vote of the highest ballot: only its value can have been chosen. */
export function onPromise(
  server: PaxosServer,
  voter: string,
  promise: MessageOfType<'promise'>,
  turn: Turn,
): void {
  const { promisers, reported, settings, durable } = server;
  if (server.role !== 'candidate' || !isSame(promise.ballot, durable.own) || promisers.includes(voter)) {
    turn.facts?.push({ type: 'needless', from: voter });
    return;
  }
  promisers.push(voter);
  learnFrom(server, promise.from, promise.chosen, turn);
  for (const vote of promise.votes) {
    const known = reported.get(vote.slot);
    if (known === undefined || (isHigher(vote.ballot, known.vote.ballot) && !settings.takesAnyValue))
      reported.set(vote.slot, { voter, vote });
  }
  const needs = quorumOf(server, 'promiseQuorum');
  turn.facts?.push({ type: 'gotPromise', has: promisers.length, needs, isBound: reported.size > 0 });
  const hasQuorum = promisers.length >= needs;
  changeRole(server, { type: 'promiseArrives', hasQuorum }, turn);
  if (hasQuorum) takeOver(server, turn);
}

/** Proposes again what was reported. Only a slot without any vote gets the server's own value, or a no-op. */
function takeOver(server: PaxosServer, turn: Turn): void {
  const { reported, wish, durable } = server;
  server.leader = server.id;
  server.nextSlot = durable.log.length + 1;
  let last = wish?.slot ?? 0;
  for (const slot of reported.keys()) last = Math.max(last, slot);
  while (server.nextSlot <= last) {
    const name = wish?.slot === server.nextSlot ? wish.name : NO_OP;
    const own: Value = { $shared: true, name, command: null, round: durable.own.round };
    propose(server, reported.get(server.nextSlot)?.vote.value ?? own, null, turn);
  }
  reported.clear();
  keepPatient(server, turn);
  sendHeartbeats(server, turn);
}

/** Phase 2 for the next slot. The leader does not wait for earlier slots. */
function propose(server: PaxosServer, value: Value, token: number | null, turn: Turn): void {
  const { own: ballot, log } = server.durable;
  const slot = server.nextSlot++;
  const found = server.reported.get(slot);
  server.proposals.set(slot, { value, voters: [], token, heartbeats: 0 });
  turn.effects.push({
    $shared: true,
    type: 'proposed',
    proposal: { $shared: true, slot, ballot, value },
    boundBy: found ? { voter: found.voter, ballot: found.vote.ballot } : null,
  });
  sendToAll(server, { type: 'accept', ballot, slot, value, learnt: log.length }, turn);
}

/** Reads take a slot too: a leader cannot know otherwise that it still leads. */
export function onCommand(server: PaxosServer, { token, ...command }: ClientCommand, turn: Turn): void {
  if (server.role !== 'leader') {
    turn.effects.push({ type: 'respond', token, answer: { outcome: 'redirect', leader: server.leader } });
    return;
  }
  const name = `${command.session}#${command.serial}`;
  propose(server, { $shared: true, name, command, round: server.durable.own.round }, token, turn);
}

/** The leader shows that it lives, and asks again for the votes that are overdue. */
export function onHeartbeatTimer(server: PaxosServer, turn: Turn): void {
  const { durable, proposals } = server;
  if (server.role !== 'leader') return;
  if (proposals.size === 0) keepPatient(server, turn);
  let repeated = 0;
  for (const [slot, proposal] of proposals) {
    if (repeated++ === MOST_REPEATED) break;
    if (proposal.heartbeats++ === 0) continue;
    const { value, voters } = proposal;
    const message = { type: 'accept', ballot: durable.own, slot, value, learnt: durable.log.length } as const;
    for (const to of durable.members) if (!voters.includes(to)) send(server, to, message, turn);
  }
  sendHeartbeats(server, turn);
}

function sendHeartbeats(server: PaxosServer, turn: Turn): void {
  const { own: ballot, log, members } = server.durable;
  const message = { type: 'heartbeat', ballot, learnt: log.length } as const;
  for (const to of members) if (to !== server.id) send(server, to, message, turn);
  turn.effects.push({ type: 'setTimer', timer: 'heartbeat', afterUs: server.settings.heartbeatUs });
}
