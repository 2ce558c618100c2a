/**
 * The leader's replication: it appends entries, sends every follower the ones it lacks, and commits those that a
 * majority has.
 * @see Diego Ongaro and John Ousterhout, In Search of an Understandable Consensus Algorithm, sections 5.3 and 5.4
 */
import { commitUpTo } from './commit';
import { isMember, votersOf, type Config } from './config';
import type { Fact } from './facts';
import { append, entriesFrom, lastIndex, lastOfTerm, termAt, type Content, type Entry } from './log';
import type { AppendReply } from './messages';
import { countOf, majorityReaches, peerOf, type Peer, type RaftServer } from './server';
import { changeRole, persist, send, type Turn } from './turn';

/** The most entries per message. */
const ENTRIES_A_MESSAGE = 64;

/** A candidate has won. It informs the others at once, with an empty entry of its own term. */
export function takeOffice(server: RaftServer, turn: Turn): void {
  const { durable, votes, settings } = server;
  turn.facts?.push({ type: 'won', term: durable.term, voters: [...votes], noOp: settings.noOp });
  server.leader = server.id;
  server.handedOver = false;
  server.peers = [];
  enrolPeers(server, turn);
  turn.effects.push({ type: 'stopTimer', timer: 'election' });
  if (settings.noOp) appendEntry(server, { kind: 'noOp' }, turn);
  beginRound(server, turn);
  advanceCommit(server, turn);
}

/** Creates a record for every server in the configuration. Servers that have left keep theirs for a while. */
function enrolPeers(server: RaftServer, turn: Turn): void {
  for (const id of votersOf(server.config)) {
    if (id === server.id || peerOf(server, id) !== undefined) continue;
    server.peers.push({
      id,
      next: lastIndex(server.durable) + 1,
      match: 0,
      probing: true,
      probed: false,
      round: 0,
      roundSentUs: -Infinity,
      heardUs: turn.nowUs,
    });
  }
}

/** Appends an entry to the leader's own log. A configuration takes effect at this moment. */
export function appendEntry(server: RaftServer, content: Content, turn: Turn): number {
  const { durable } = server;
  const index = lastIndex(durable) + 1;
  const entry: Entry = { $shared: true, index, term: durable.term, ...content };
  append(durable, entry);
  turn.facts?.push({ type: 'appended', entry });
  persist(turn);
  if (content.kind === 'config') adoptConfig(server, content.config, index, turn);
  return index;
}

function adoptConfig(server: RaftServer, config: Config, index: number, turn: Turn): void {
  server.config = config;
  server.configIndex = index;
  enrolPeers(server, turn);
}

/** Sends new entries to all followers that can receive them. Commits them at once if no other server is needed. */
export function replicate(server: RaftServer, turn: Turn): void {
  for (const peer of server.peers) if (!peer.probing || !peer.probed) sendEntries(server, peer, turn);
  advanceCommit(server, turn);
}

/** Begins a round of heartbeats, which go to every server even without new entries. */
export function beginRound(server: RaftServer, turn: Turn): void {
  server.round++;
  for (const peer of server.peers) sendEntries(server, peer, turn);
  turn.effects.push({
    type: 'setTimer',
    timer: 'heartbeat',
    afterUs: server.settings.heartbeatIntervalUs,
  });
}

/**
 * The heartbeat timer has fired. A leader that has heard from no majority for an election timeout steps down instead.
 */
export function onHeartbeatTimeout(server: RaftServer, turn: Turn): void {
  if (server.role !== 'leader') return;
  const { checkQuorum, electionTimeoutMinUs } = server.settings;
  const heardUs = checkQuorum ? majorityReaches(server, turn.nowUs, (peer) => peer.heardUs) : turn.nowUs;
  if (turn.nowUs - heardUs >= electionTimeoutMinUs) {
    turn.facts?.push({ type: 'quorumLost' });
    changeRole(server, { type: 'quorumLost' }, turn);
  } else beginRound(server, turn);
}

/** Sends a follower the entries that it lacks, or the snapshot that contains them. */
function sendEntries(server: RaftServer, peer: Peer, turn: Turn): void {
  const { durable, round, commitIndex: commit } = server;
  const { snapshot, term } = durable;
  const sentUs = turn.nowUs;
  if (peer.next <= snapshot.index) {
    peer.next = snapshot.index + 1;
    peer.probing = peer.probed = true;
    send(turn, peer.id, { type: 'snapshot', term, snapshot, round, sentUs });
    return;
  }
  const prevIndex = peer.next - 1;
  const prevTerm = termAt(durable, prevIndex);
  const entries = entriesFrom(durable, peer.next, ENTRIES_A_MESSAGE);
  send(turn, peer.id, { type: 'append', term, prevIndex, prevTerm, entries, commit, round, sentUs });
  if (peer.probing) peer.probed = true;
  else peer.next += entries.length;
}

/** A follower has accepted or refused entries. */
export function onAppendReply(server: RaftServer, from: string, reply: AppendReply, turn: Turn): void {
  const peer = peerOf(server, from);
  if (server.role !== 'leader' || reply.term !== server.durable.term || peer === undefined) return;
  peer.heardUs = turn.nowUs;
  if (reply.round > peer.round) {
    peer.round = reply.round;
    peer.roundSentUs = reply.sentUs;
  }
  if (reply.ok) {
    peer.probing = peer.probed = false;
    peer.next = Math.max(peer.next, reply.index + 1);
    if (peer.next <= lastIndex(server.durable)) sendEntries(server, peer, turn);
    if (reply.index <= peer.match) return;
    peer.match = reply.index;
    turn.facts?.push(confirmation(server, peer));
    advanceCommit(server, turn);
  } else if (isNews(peer, reply)) {
    peer.next = Math.max(peer.match + 1, nextToTry(server, reply));
    peer.probing = true;
    turn.facts?.push({ type: 'goesBack', follower: from, next: peer.next });
    sendEntries(server, peer, turn);
  }
}

/** What the leader knows about the last entry that a follower has confirmed. */
function confirmation(server: RaftServer, { id: follower, match: index }: Peer): Fact {
  const { durable, peers, config, settings } = server;
  const holders = [server.id, ...peers.flatMap(({ id, match }) => (match >= index ? [id] : []))];
  const hasMajority = majorityReaches(server, lastIndex(durable), (peer) => peer.match) >= index;
  return {
    type: 'confirmed',
    follower,
    index,
    isCommitted: index <= server.commitIndex,
    isOfOldTerm: hasMajority && termAt(durable, index) !== durable.term && !settings.countsOldTerms,
    ...countOf(server, holders.filter((id) => isMember(config, id)).length),
  };
}

/** Tells whether a refusal answers the last request and not an older one. */
function isNews(peer: Peer, { index }: AppendReply): boolean {
  return peer.probing ? index === peer.next - 1 : index > peer.match;
}

/**
 * The next index to try, according to the follower's hint. If the leader has entries of the conflicting term, it is
 * the index after the last of them. Otherwise it is the first index of that term in the follower's log. Without hints
 * it is one index lower than before.
 */
function nextToTry(server: RaftServer, { index, hintIndex, hintTerm }: AppendReply): number {
  if (!server.settings.conflictHints) return index;
  const last = hintTerm > 0 ? lastOfTerm(server.durable, hintTerm) : 0;
  return last > 0 ? last + 1 : hintIndex;
}

/**
 * Commits the entries that a majority has, if the last of them is from the leader's own term. Entries of older terms
 * can be overwritten even when a majority has them (figure 8 of the paper).
 */
function advanceCommit(server: RaftServer, turn: Turn): void {
  const { durable, settings } = server;
  const index = majorityReaches(server, lastIndex(durable), (peer) => peer.match);
  if (index <= server.commitIndex) return;
  if (termAt(durable, index) === durable.term || settings.countsOldTerms) commitUpTo(server, index, turn);
}
