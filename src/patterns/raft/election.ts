/**
 * Elections: the optional pre-vote, the candidacy, and the votes. @see Diego Ongaro and John Ousterhout, In Search of
 * an Understandable Consensus Algorithm, section 5.2
 */
import { isMember, reachedByMajority, votersOf } from './config';
import type { Refusal } from './facts';
import { isUpToDate, lastIndex, lastTerm } from './log';
import type { RequestVote, VoteReply } from './messages';
import { takeOffice } from './replication';
import { countOf, type RaftServer } from './server';
import { adoptTerm, changeRole, persist, resetElectionTimer, send, type Turn } from './turn';

/**
 * The election timer has fired: the server has not heard from a leader for too long, or an election had no result.
 */
export function onElectionTimeout(server: RaftServer, turn: Turn): void {
  const { config, id, settings, role, votes, durable } = server;
  const hasAsked = role === 'candidate' || role === 'preCandidate';
  turn.facts?.push({
    type: 'timedOut',
    failed: hasAsked
      ? { ...countOf(server, votes.length), term: durable.term, isPreVote: role !== 'candidate' }
      : null,
  });
  const event = {
    type: 'electionTimeout',
    isMember: isMember(config, id),
    preVote: settings.preVote,
  } as const;
  const { taken, to } = changeRole(server, event, turn);
  if (!taken) return;
  if (to === 'preCandidate') askFirst(server, turn);
  else if (to === 'candidate') stand(server, turn, false);
  else resetElectionTimer(server, turn);
}

/** The leader has asked this server to take over. It starts an election at once, without a pre-vote. */
export function onTimeoutNow(server: RaftServer, term: number, turn: Turn): void {
  if (term !== server.durable.term) return;
  const isVoter = isMember(server.config, server.id);
  if (changeRole(server, { type: 'timeoutNow', isMember: isVoter }, turn).taken) stand(server, turn, true);
}

/** Starts a pre-vote: asks for votes without a new term. */
function askFirst(server: RaftServer, turn: Turn): void {
  server.leader = '';
  server.votes = [server.id];
  server.refusals = [];
  server.transferred = false;
  resetElectionTimer(server, turn);
  askForVotes(server, turn, 'preVote', server.durable.term + 1);
  countVotes(server, turn);
}

/** Starts an election: a new term, with a vote for itself. */
function stand(server: RaftServer, turn: Turn, transferred: boolean): void {
  const { durable, id } = server;
  durable.term++;
  durable.votedFor = id;
  persist(turn);
  server.leader = '';
  server.votes = [id];
  server.refusals = [];
  server.transferred = transferred;
  resetElectionTimer(server, turn);
  askForVotes(server, turn, 'requestVote', durable.term);
  countVotes(server, turn);
}

function askForVotes(server: RaftServer, turn: Turn, type: RequestVote['type'], term: number): void {
  const { durable, transferred: transfer } = server;
  const index = lastIndex(durable);
  const inTerm = lastTerm(durable);
  turn.facts?.push({ type: 'stood', term, isPreVote: type === 'preVote', isTransfer: transfer });
  for (const id of votersOf(server.config))
    if (id !== server.id) send(turn, id, { type, term, lastIndex: index, lastTerm: inTerm, transfer });
}

/**
 * Counts the votes. With a majority a pre-candidate becomes a candidate, and a candidate becomes the leader. Every
 * vote is recorded for views, although few of them decide.
 */
function countVotes(server: RaftServer, turn: Turn): void {
  const { votes, config, settings } = server;
  const hasMajority =
    reachedByMajority(config, settings.halfIsEnough, (voter) => (votes.includes(voter) ? 1 : 0)) === 1;
  const { taken, to } = changeRole(server, { type: 'voteArrives', hasMajority }, turn);
  if (!taken) return;
  if (to === 'candidate') stand(server, turn, false);
  else takeOffice(server, turn);
}

/** Handles a request for a vote or pre-vote. */
export function onRequestVote(server: RaftServer, from: string, request: RequestVote, turn: Turn): void {
  const { durable, settings } = server;
  const real = request.type === 'requestVote';
  if (settings.putsOffForEveryone && server.role !== 'leader') resetElectionTimer(server, turn);
  // A server that hears from a leader grants no votes against it, unless the leader itself wants a transfer.
  const isLoyal = (settings.checkQuorum || !real) && !request.transfer && hearsFromLeader(server, turn.nowUs);
  if (!isLoyal && real && request.term > durable.term) adoptTerm(server, request.term, turn);
  const refusal = isLoyal ? 'hasLeader' : refusalOf(server, from, request);
  noteVerdict(server, from, request, refusal, turn);
  if (real && refusal === null) {
    if (durable.votedFor !== from) {
      durable.votedFor = from;
      persist(turn);
    }
    resetElectionTimer(server, turn);
  }
  reply(server, from, request, refusal === null, turn);
}

/** The reason to refuse a vote; null when there is none. */
function refusalOf(server: RaftServer, candidate: string, request: RequestVote): Refusal | null {
  const { durable, settings } = server;
  const real = request.type === 'requestVote';
  if (real ? request.term < durable.term : request.term <= durable.term) return 'oldTerm';
  if (real && !isFreeFor(server, candidate)) return 'hasVoted';
  return settings.ignoresLogs || isUpToDate(durable, request.lastTerm, request.lastIndex)
    ? null
    : 'logIsAhead';
}

function noteVerdict(
  server: RaftServer,
  candidate: string,
  request: RequestVote,
  refusal: Refusal | null,
  turn: Turn,
): void {
  const { durable } = server;
  const verdict = {
    candidate,
    term: request.term,
    isPreVote: request.type === 'preVote',
    refusal,
    ownTerm: durable.term,
    votedFor: durable.votedFor,
    own: { index: lastIndex(durable), term: lastTerm(durable) },
    theirs: { index: request.lastIndex, term: request.lastTerm },
  };
  server.verdicts = [...server.verdicts.filter((one) => one.candidate !== candidate), verdict];
  turn.facts?.push({ type: 'voted', verdict });
}

/** A server has one vote per term. The same candidate may ask for it again. */
function isFreeFor({ durable, settings }: RaftServer, candidate: string): boolean {
  return durable.votedFor === '' || durable.votedFor === candidate || settings.votesTwice;
}

/**
 * Tells whether the server has heard from a leader within the shortest election timeout. This is always true for a
 * leader.
 */
function hearsFromLeader(server: RaftServer, nowUs: number): boolean {
  const sinceUs = nowUs - server.leaderHeardUs;
  return server.role === 'leader' || (sinceUs >= 0 && sinceUs < server.settings.electionTimeoutMinUs);
}

function reply(server: RaftServer, to: string, request: RequestVote, granted: boolean, turn: Turn): void {
  const type = request.type === 'preVote' ? 'preVoteReply' : 'voteReply';
  send(turn, to, { type, term: server.durable.term, asked: request.term, granted });
}

/** Handles the answer to a request for a vote or pre-vote. Answers of other elections are ignored. */
export function onVoteReply(server: RaftServer, from: string, answer: VoteReply, turn: Turn): void {
  const { durable, role, votes, refusals } = server;
  const wanted =
    answer.type === 'voteReply'
      ? role === 'candidate' && answer.asked === durable.term
      : role === 'preCandidate' && answer.asked === durable.term + 1;
  const { granted } = answer;
  if (!wanted || votes.includes(from) || (!granted && refusals.includes(from))) {
    turn.facts?.push({ type: 'lateVote', voter: from });
    return;
  }
  (granted ? votes : refusals).push(from);
  const isPreVote = role === 'preCandidate';
  turn.facts?.push({ type: 'counted', voter: from, granted, isPreVote, ...countOf(server, votes.length) });
  if (granted) countVotes(server, turn);
}
