/**
 * The leader's replication: it appends entries, sends every follower the ones it lacks, and commits those that a
 * majority has.
 * @see Diego Ongaro and John Ousterhout, In Search of an Understandable Consensus Algorithm, sections 5.3 and 5.4
 */
import { commitUpTo } from './commit';
import { highestFirst, isMember, quorumOf, votersOf, type Config } from './config';
import type { Fact } from './facts';
import { append, entriesFrom, lastIndex, lastOfTerm, termAt, type Content, type Entry } from './log';
import type { AppendReply } from './messages';
import { countOf, majorityReaches, peerOf, type Peer, type RaftServer } from './server';
import { canLogsDiverge } from './settings';
import { transitionRole, persist, send, type Context } from './context';

/** The most entries per message. */
const ENTRIES_A_MESSAGE = 64;

/** A candidate has won. It informs the others at once, with an empty entry of its own term. */
export function becomeLeader(server: RaftServer, ctx: Context): void {
  const { durable, votes, settings } = server;
  ctx.facts?.push({ type: 'won', term: durable.currentTerm, voters: [...votes], noOp: settings.noOp });
  server.leader = server.id;
  server.handedOver = false;
  server.peers = [];
  enrolPeers(server, ctx);
  ctx.effects.push({ type: 'stopTimer', timer: 'election' });
  if (settings.noOp) appendEntry(server, { kind: 'noOp' }, ctx);
  beginRound(server, ctx);
  advanceCommitIndex(server, ctx);
}

/** Creates a record for every server in the configuration. Servers that have left keep theirs for a while. */
function enrolPeers(server: RaftServer, ctx: Context): void {
  for (const id of votersOf(server.config)) {
    if (id === server.id || peerOf(server, id) !== undefined) continue;
    server.peers.push({
      id,
      next: lastIndex(server.durable) + 1,
      match: 0,
      matchRound: 0,
      probing: true,
      probed: false,
      round: 0,
      roundSentUs: -Infinity,
      heardUs: ctx.nowUs,
    });
  }
}

/** Appends an entry to the leader's own log. A configuration takes effect at this moment. */
export function appendEntry(server: RaftServer, content: Content, ctx: Context): number {
  const { durable } = server;
  const index = lastIndex(durable) + 1;
  const entry: Entry = { $shared: true, index, term: durable.currentTerm, ...content };
  append(durable, entry);
  ctx.facts?.push({ type: 'appended', entry });
  persist(ctx);
  if (content.kind === 'config') adoptConfig(server, content.config, index, ctx);
  return index;
}

function adoptConfig(server: RaftServer, config: Config, index: number, ctx: Context): void {
  server.config = config;
  server.configIndex = index;
  enrolPeers(server, ctx);
}

/** Sends new entries to all followers that can receive them. Commits them at once if no other server is needed. */
export function replicate(server: RaftServer, ctx: Context): void {
  for (const peer of server.peers) if (!peer.probing || !peer.probed) sendEntries(server, peer, ctx);
  advanceCommitIndex(server, ctx);
}

/** Begins a round of heartbeats, which go to every server even without new entries. */
export function beginRound(server: RaftServer, ctx: Context): void {
  server.round++;
  for (const peer of server.peers) sendEntries(server, peer, ctx);
  ctx.effects.push({
    type: 'setTimer',
    timer: 'heartbeat',
    afterUs: server.settings.heartbeatIntervalUs,
  });
}

/**
 * The heartbeat timer has fired. A leader that has heard from no majority for an election timeout steps down instead.
 */
export function onHeartbeatTimeout(server: RaftServer, ctx: Context): void {
  if (server.role !== 'leader') return;
  const { checkQuorum, electionTimeoutMinUs } = server.settings;
  const heardUs = checkQuorum ? majorityReaches(server, ctx.nowUs, (peer) => peer.heardUs) : ctx.nowUs;
  if (ctx.nowUs - heardUs >= electionTimeoutMinUs) {
    ctx.facts?.push({ type: 'quorumLost' });
    transitionRole(server, { type: 'quorumLost' }, ctx);
  } else beginRound(server, ctx);
}

/** Sends a follower the entries that it lacks, or the snapshot that contains them. */
function sendEntries(server: RaftServer, peer: Peer, ctx: Context): void {
  const { durable, round, commitIndex: leaderCommit } = server;
  const { snapshot, currentTerm: term } = durable;
  const sentUs = ctx.nowUs;
  if (peer.next <= snapshot.index) {
    peer.next = snapshot.index + 1;
    peer.probing = peer.probed = true;
    send(ctx, peer.id, { type: 'snapshot', term, snapshot, round, sentUs });
    return;
  }
  const prevLogIndex = peer.next - 1;
  const prevLogTerm = termAt(durable, prevLogIndex);
  const entries = entriesFrom(durable, peer.next, ENTRIES_A_MESSAGE);
  send(ctx, peer.id, {
    type: 'append',
    term,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit,
    round,
    sentUs,
  });
  if (peer.probing) peer.probed = true;
  else peer.next += entries.length;
}

/** A follower has accepted or refused entries. */
export function onAppendReply(server: RaftServer, from: string, reply: AppendReply, ctx: Context): void {
  const peer = peerOf(server, from);
  if (server.role !== 'leader' || reply.term !== server.durable.currentTerm || peer === undefined) return;
  peer.heardUs = ctx.nowUs;
  if (reply.round > peer.round) {
    peer.round = reply.round;
    peer.roundSentUs = reply.sentUs;
  }
  if (reply.ok) {
    peer.probing = peer.probed = false;
    peer.next = Math.max(peer.next, reply.index + 1);
    if (peer.next <= lastIndex(server.durable)) sendEntries(server, peer, ctx);
    if (reply.index <= peer.match) return;
    peer.match = reply.index;
    peer.matchRound = server.round;
    ctx.facts?.push(confirmation(server, peer));
    advanceCommitIndex(server, ctx);
  } else {
    if (hasLostEntries(server, peer, reply)) peer.match = 0;
    else if (!isNews(peer, reply)) return;
    peer.next = Math.max(peer.match + 1, nextToTry(server, reply));
    peer.probing = true;
    ctx.facts?.push({ type: 'goesBack', follower: from, next: peer.next });
    sendEntries(server, peer, ctx);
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
    isOfOldTerm: hasMajority && termAt(durable, index) !== durable.currentTerm && !settings.countsOldTerms,
    ...countOf(server, holders.filter((id) => isMember(config, id)).length),
  };
}

/**
 * Tells whether a refusal proves that the follower has lost entries that it had confirmed [RAFT28]. A delayed or
 * duplicated refusal looks the same, so the request must have been sent after the confirmation arrived.
 */
function hasLostEntries({ settings }: RaftServer, peer: Peer, reply: AppendReply): boolean {
  const { round, index, hintIndex, hintTerm } = reply;
  const isOfOldTerm = hintIndex === 0;
  const missingIndex = hintTerm === 0 ? hintIndex : index;
  if (isOfOldTerm || round <= peer.matchRound || missingIndex > peer.match) return false;
  const isEmpty = hintTerm === 0 && hintIndex === 1;
  return isEmpty || !canLogsDiverge(settings);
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

/** The `match` of each of these servers. The leader has all of its own log. */
function sortedMatchIndexes(server: RaftServer, members: readonly string[]): number[] {
  return highestFirst(members, (id) =>
    id === server.id ? lastIndex(server.durable) : (peerOf(server, id)?.match ?? -Infinity),
  );
}

function majorityIndexAmong(members: readonly string[], server: RaftServer): number {
  return sortedMatchIndexes(server, members)[quorumOf(members.length, server.settings.halfIsEnough) - 1];
}

/**
 * The leader commits the entries that a majority has, if the last of them is from its own term.
 * @shown checks which entries it can commit
 * @decides isOwnTerm || bugs.countsOldTerms
 */
// prettier-ignore
function advanceCommitIndex(
  server: RaftServer,
  ctx: Context, // My timers, network and disk.
): void {
  // me: my state that is on disk.
  // bugs: switches that break a rule on purpose.
  const { durable: me, config, settings: bugs } = server;
  const { members, newMembers } = config;

  // How far each server's log matches mine, highest first.
  const matchIndexes = sortedMatchIndexes(server, members);
  const quorum = quorumOf(members.length, bugs.halfIsEnough);
  let majorityIndex = matchIndexes[quorum - 1];

  // During a membership change, the new members need a quorum too.
  if (newMembers !== null) {
    const ofNewMembers = majorityIndexAmong(newMembers, server);
    majorityIndex = Math.min(majorityIndex, ofNewMembers);
  }
  if (majorityIndex <= server.commitIndex) return;

  // An entry of an older term can still be overwritten, even when
  // a majority has it (figure 8 of the paper).
  const isOwnTerm = termAt(me, majorityIndex) === me.currentTerm;
  if (isOwnTerm || bugs.countsOldTerms)
    commitUpTo(server, majorityIndex, ctx);
}
