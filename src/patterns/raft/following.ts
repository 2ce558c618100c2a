/** The follower's handling of messages from the leader. */
import { commitUpTo } from './commit';
import {
  append,
  configAt,
  cutFrom,
  firstOfTerm,
  lastIndex,
  notYetInLog,
  replaceBySnapshot,
  termAt,
  type Entry,
} from './log';
import type { AppendEntries, InstallSnapshot } from './messages';
import type { RaftServer } from './server';
import { copyStore } from './store';
import { becomeFollower, transitionRole, persist, resetElectionTimer, send, type Context } from './context';

type AppendResult = 'success' | 'staleTerm' | 'logMismatch';

/**
 * A follower accepts the leader's entries only if it has the entry before them. A heartbeat has no entries.
 * @shown handles {rpc.entries.length > 0 ? 'AppendEntries' : 'a heartbeat'} from {leaderId}
 * @value termAt: {$ < 0 ? 'no entry' : $}
 * @value newEntries: entry {$.index}
 * @changes role, log.length
 * @decides termAt(me, rpc.prevLogIndex) when true
 */
// prettier-ignore
function appendEntries(
  server: RaftServer, leaderId: string, rpc: AppendEntries,
  ctx: Context, // My timers, network and disk.
): AppendResult {
  const { durable: me } = server; // me: my state that is on disk.
  if (rpc.term > me.currentTerm) becomeFollower(server, rpc.term, ctx);
  if (rpc.term < me.currentTerm) return 'staleTerm';
  followLeader(server, leaderId, ctx); // Resets the election timer.

  // My log must match the leader's just before the new entries.
  // Entries in my snapshot are committed, so they always match.
  const logMatches =
    rpc.prevLogIndex < me.snapshot.index ||
    termAt(me, rpc.prevLogIndex) === rpc.prevLogTerm;
  if (!logMatches) return 'logMismatch';

  // Skip the entries that I have with the same index and term.
  const newEntries = notYetInLog(me, rpc.entries);
  if (newEntries.length > 0) {
    // On a conflict, delete my entry and all that follow it.
    const [first] = newEntries;
    if (first.index <= lastIndex(me)) truncateLog(server, first, ctx);
    appendAndPersist(server, newEntries, ctx);
  }
  const lastNewIndex = rpc.prevLogIndex + rpc.entries.length;
  replySuccess(server, rpc, lastNewIndex, ctx);

  if (rpc.leaderCommit > server.commitIndex)
    commitUpTo(server, Math.min(rpc.leaderCommit, lastNewIndex), ctx);
  return 'success';
}

/** Handles entries from a leader. A refusal tells the leader where to continue. */
export function onAppend(server: RaftServer, leader: string, rpc: AppendEntries, ctx: Context): void {
  const { durable } = server;
  const result = appendEntries(server, leader, rpc, ctx);
  if (result === 'staleTerm') {
    ctx.facts?.push({ type: 'refusedOldTerm', leader, term: rpc.term, ownTerm: durable.currentTerm });
    refuse(server, leader, rpc, 0, 0, ctx);
  } else if (result === 'logMismatch') {
    const { prevLogIndex: index, prevLogTerm: term } = rpc;
    const tooShort = index > lastIndex(durable);
    const hintIndex = tooShort ? lastIndex(durable) + 1 : firstOfTerm(durable, index);
    const ownTerm = tooShort ? null : termAt(durable, index);
    ctx.facts?.push({ type: 'refusedEntries', leader, index, term, ownTerm });
    refuse(server, leader, rpc, hintIndex, ownTerm ?? 0, ctx);
  }
}

/** The answer is sent before the commit index changes, because the next committed entry may remove this server. */
function replySuccess(
  server: RaftServer,
  { round, sentUs }: AppendEntries,
  index: number,
  ctx: Context,
): void {
  const { leader, durable } = server;
  const term = durable.currentTerm;
  send(ctx, leader, { type: 'appendReply', term, ok: true, index, hintIndex: 0, hintTerm: 0, round, sentUs });
}

/** There is a leader in this term, so no other election is needed. */
function followLeader(server: RaftServer, leader: string, ctx: Context): void {
  const { role: was, durable } = server;
  ctx.facts?.push(
    server.leader === leader && was === 'follower'
      ? { type: 'heartbeat', leader }
      : { type: 'follows', leader, term: durable.currentTerm, was },
  );
  if (was !== 'follower') transitionRole(server, { type: 'leaderCalls' }, ctx);
  server.leader = leader;
  server.leaderHeardUs = ctx.nowUs;
  resetElectionTimer(server, ctx);
}

function refuse(
  server: RaftServer,
  to: string,
  { prevLogIndex, round, sentUs }: AppendEntries,
  hintIndex: number,
  hintTerm: number,
  ctx: Context,
): void {
  const { currentTerm: term } = server.durable;
  const index = prevLogIndex;
  send(ctx, to, { type: 'appendReply', term, ok: false, index, hintIndex, hintTerm, round, sentUs });
}

/** A configuration counts as soon as it is in the log. */
function appendAndPersist(server: RaftServer, entries: readonly Entry[], ctx: Context): void {
  for (const entry of entries) {
    append(server.durable, entry);
    if (entry.kind === 'config') {
      server.config = entry.config;
      server.configIndex = entry.index;
    }
  }
  ctx.facts?.push({ type: 'stored', leader: server.leader, entries });
  persist(ctx);
}

/** Removes entries that were never committed. A configuration among them no longer counts. */
function truncateLog(server: RaftServer, { index }: Entry, ctx: Context): void {
  const { durable } = server;
  ctx.facts?.push({ type: 'dropped', from: index, to: lastIndex(durable) });
  cutFrom(durable, index);
  if (server.configIndex >= index) findConfig(server);
}

function findConfig(server: RaftServer): void {
  const { config, index } = configAt(server.durable, lastIndex(server.durable));
  server.config = config;
  server.configIndex = index;
}

/** Handles a snapshot. The leader sends it when its log no longer has the entries that this server lacks. */
export function onSnapshot(server: RaftServer, from: string, message: InstallSnapshot, ctx: Context): void {
  const { durable } = server;
  const { snapshot, round, sentUs } = message;
  if (message.term >= durable.currentTerm) {
    followLeader(server, from, ctx);
    if (snapshot.index > server.commitIndex) {
      ctx.facts?.push({ type: 'installed', leader: from, index: snapshot.index });
      replaceBySnapshot(durable, snapshot);
      persist(ctx);
      server.store = copyStore(snapshot.store);
      server.commitIndex = snapshot.index;
      server.committedConfig = snapshot.config;
      findConfig(server);
      ctx.effects.push({ type: 'snapshot', index: snapshot.index });
    }
  } else
    ctx.facts?.push({
      type: 'refusedOldTerm',
      leader: from,
      term: message.term,
      ownTerm: durable.currentTerm,
    });
  const { currentTerm: term } = durable;
  const ok = message.term === term;
  const { index } = snapshot;
  send(ctx, from, { type: 'appendReply', term, ok, index, hintIndex: 0, hintTerm: 0, round, sentUs });
}
