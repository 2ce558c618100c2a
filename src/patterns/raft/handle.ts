/**
 * The only entry point of a server: it handles an event, changes the state in place, and returns the effects for the
 * host. Rules [RAFT1] … in `SPEC.md`.
 */
import { serveReads, onCommand, type ClientCommand } from './clients';
import { compact, compactIfLong } from './commit';
import { isMember } from './config';
import { onElectionTimeout, onRequestVote, onTimeoutNow, onVoteReply } from './election';
import type { Fact } from './facts';
import { onAppend, onSnapshot } from './following';
import { changeMembers, continueChange, continueTransfer, transferTo } from './membership';
import type { RaftMessage, Wish } from './messages';
import { onAppendReply, onHeartbeatTimeout } from './replication';
import type { RaftServer } from './server';
import { adoptTerm, changeRole, resetElectionTimer, setElectionTimer, type Effect, type Turn } from './turn';

/** All events of a server. */
export type RaftEvent =
  /** The server starts. */
  | { readonly type: 'start' }
  | { readonly type: 'message'; readonly from: string; readonly message: RaftMessage }
  /** A timer has fired. */
  | { readonly type: 'election' | 'heartbeat' }
  | { readonly type: 'command'; readonly command: ClientCommand }
  /** An operator requests these members. */
  | { readonly type: 'members'; readonly members: readonly string[] }
  /** An operator requests this server as leader. */
  | { readonly type: 'transfer'; readonly to: string }
  | { readonly type: 'compact' }
  /** An operator sets the election timer to this time. */
  | { readonly type: 'setTimer'; readonly afterUs: number };

/**
 * Handles one event of a server.
 * @param nowUs the server's own clock, in microseconds
 * @param random random numbers on [0, 1), for election timeouts
 * @param facts gets what the server has done, and why
 * @returns the effects for the host, in order
 */
export function handle(
  server: RaftServer,
  event: RaftEvent,
  nowUs: number,
  random: () => number,
  facts: Fact[] | null = null,
): readonly Effect[] {
  const turn: Turn = { nowUs, random, effects: [], facts };
  compactIfLong(server, turn);
  dispatch(server, event, turn);
  if (server.role === 'leader') lead(server, turn);
  return turn.effects;
}

/** The leader's work after every event. */
function lead(server: RaftServer, turn: Turn): void {
  continueTransfer(server, turn);
  continueChange(server, turn);
  serveReads(server, turn);
}

function dispatch(server: RaftServer, event: RaftEvent, turn: Turn): void {
  switch (event.type) {
    case 'start':
      start(server, turn);
      break;
    case 'message':
      onMessage(server, event.from, event.message, turn);
      break;
    case 'election':
      onElectionTimeout(server, turn);
      break;
    case 'heartbeat':
      onHeartbeatTimeout(server, turn);
      break;
    case 'command':
      onCommand(server, event.command, turn);
      break;
    case 'members':
      changeMembers(server, event.members, turn);
      break;
    case 'transfer':
      transferTo(server, event.to, turn);
      break;
    case 'compact':
      compact(server, turn);
      break;
    case 'setTimer':
      if (server.role !== 'leader' && server.role !== 'stopped')
        setElectionTimer(server, turn, event.afterUs);
  }
}

function start(server: RaftServer, turn: Turn): void {
  server.leaderHeardUs = server.sinceUs = turn.nowUs;
  const event = { type: 'starts', isMember: isMember(server.config, server.id) } as const;
  if (changeRole(server, event, turn).taken) resetElectionTimer(server, turn);
}

function onMessage(server: RaftServer, from: string, message: RaftMessage, turn: Turn): void {
  const { type, term } = message;
  const asks = type === 'requestVote' || type === 'preVote';
  // The term of a request for a vote is not adopted here. `onRequestVote` first checks the request, and a pre-vote
  // names a future term.
  if (!asks && term > server.durable.term) adoptTerm(server, term, turn);
  switch (type) {
    case 'append':
      onAppend(server, from, message, turn);
      break;
    case 'appendReply':
      onAppendReply(server, from, message, turn);
      break;
    case 'requestVote':
    case 'preVote':
      onRequestVote(server, from, message, turn);
      break;
    case 'voteReply':
    case 'preVoteReply':
      onVoteReply(server, from, message, turn);
      break;
    case 'snapshot':
      onSnapshot(server, from, message, turn);
      break;
    case 'timeoutNow':
      onTimeoutNow(server, term, turn);
      break;
    case 'wish':
      onWish(server, message, turn);
  }
}

/** Handles the request of an operator. Every server receives it, but only the leader carries it out. */
function onWish(server: RaftServer, { what, servers }: Wish, turn: Turn): void {
  const { members } = server.config;
  if (what === 'transfer') transferTo(server, servers[0], turn);
  else {
    const stay = members.filter((id) => what === 'add' || !servers.includes(id));
    const come = servers.filter((id) => what === 'add' && !members.includes(id));
    changeMembers(server, [...stay, ...come], turn);
  }
}
