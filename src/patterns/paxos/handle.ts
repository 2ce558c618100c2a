/** The one entry of the pattern: a server handles an event, and returns what its host must do. */
import type { ClientCommand } from '../raft/index';
import { onAccept, onPrepare } from './acceptor';
import type { Fact } from './facts';
import { onAccepted, onChosen, onHeartbeat, onLacks } from './learner';
import { NO_BALLOT, type PaxosMessage } from './messages';
import { onCommand, onHeartbeatTimer, onPromise, startBallot } from './proposer';
import type { PaxosServer } from './server';
import { changeRole, hearOf, startPatience, type Effect, type TimerName, type Turn } from './turn';

export type PaxosEvent =
  | { readonly type: 'start' | TimerName }
  | { readonly type: 'message'; readonly from: string; readonly message: PaxosMessage }
  | { readonly type: 'command'; readonly command: ClientCommand }
  /** The server wants this word in the first slot that it has not learnt. */
  | { readonly type: 'wish'; readonly name: string };

/**
 * @param random random numbers on [0, 1)
 * @param facts gets the reasons and counts of the event
 */
export function handle(
  server: PaxosServer,
  event: PaxosEvent,
  random: () => number,
  facts: Fact[] | null = null,
): Effect[] {
  const turn: Turn = { random, effects: [], own: [], facts };
  if (event.type === 'start') start(server, turn);
  else if (event.type === 'command') onCommand(server, event.command, turn);
  else if (server.role === 'stopped') return [];
  else if (event.type === 'message') receive(server, event.from, event.message, turn);
  else if (event.type === 'heartbeat') onHeartbeatTimer(server, turn);
  else {
    if (event.type === 'wish') server.wish = { slot: server.durable.log.length + 1, name: event.name };
    startBallot(server, turn);
  }
  for (const message of turn.own) receive(server, server.id, message, turn);
  return turn.effects;
}

function start(server: PaxosServer, turn: Turn): void {
  const { durable, settings } = server;
  const votes = settings.forgetsVotes ? [...durable.votes.values()] : [];
  const promise = settings.forgetsPromise && durable.promised.round > 0 ? durable.promised : null;
  if (settings.forgetsVotes) durable.votes.clear();
  if (settings.forgetsPromise) durable.promised = NO_BALLOT;
  if (votes.length > 0 || promise) turn.effects.push({ $shared: true, type: 'forgot', votes, promise });
  server.highest = durable.promised;
  changeRole(server, { type: 'starts', isMember: durable.members.includes(server.id) }, turn);
  if (server.role !== 'stopped') startPatience(server, turn);
}

function receive(server: PaxosServer, from: string, message: PaxosMessage, turn: Turn): void {
  if (!server.durable.members.includes(from)) return;
  hearOf(server, message.ballot, turn);
  switch (message.type) {
    case 'prepare':
      onPrepare(server, message, turn);
      break;
    case 'promise':
      onPromise(server, from, message, turn);
      break;
    case 'accept':
      onAccept(server, message, turn);
      break;
    case 'accepted':
      onAccepted(server, from, message, turn);
      break;
    case 'heartbeat':
      onHeartbeat(server, message, turn);
      break;
    case 'lacks':
      onLacks(server, from, message, turn);
      break;
    case 'chosen':
      onChosen(server, message, turn);
      break;
    // A refusal only tells of a higher ballot.
    case 'refused':
  }
}
