/** The follower's handling of messages from the leader. */
import { commitUpTo } from './commit';
import {
  append,
  configAt,
  cutFrom,
  firstOfTerm,
  lastIndex,
  lastTerm,
  replaceBySnapshot,
  termAt,
  type Entry,
} from './log';
import type { AppendEntries, InstallSnapshot } from './messages';
import type { RaftServer } from './server';
import { copyStore } from './store';
import { changeRole, persist, resetElectionTimer, send, type Turn } from './turn';

/** Handles entries from a leader. They are accepted when the entry before them matches. */
export function onAppend(server: RaftServer, from: string, message: AppendEntries, turn: Turn): void {
  const { durable } = server;
  const { prevIndex, entries, commit } = message;
  if (message.term < durable.term) {
    turn.facts?.push({ type: 'refusedOldTerm', leader: from, term: message.term, ownTerm: durable.term });
    refuse(server, from, message, 0, 0, turn);
    return;
  }
  hearLeader(server, from, turn);
  // Entries in the snapshot are committed, so they match.
  if (prevIndex >= durable.snapshot.index && termAt(durable, prevIndex) !== message.prevTerm) {
    const tooShort = prevIndex > lastIndex(durable);
    const hintIndex = tooShort ? lastIndex(durable) + 1 : firstOfTerm(durable, prevIndex);
    const ownTerm = tooShort ? null : termAt(durable, prevIndex);
    turn.facts?.push({
      type: 'refusedEntries',
      leader: from,
      index: prevIndex,
      term: message.prevTerm,
      ownTerm,
    });
    refuse(server, from, message, hintIndex, ownTerm ?? 0, turn);
    return;
  }
  const taken = takeEntries(server, entries, turn);
  if (taken > 0) {
    turn.facts?.push({ type: 'stored', leader: from, entries: entries.slice(-taken) });
    persist(turn);
  }
  const index = prevIndex + entries.length;
  // The answer is sent before the commit index changes, because the next committed entry may remove this server.
  const { round, sentUs } = message;
  const { term } = durable;
  send(turn, from, { type: 'appendReply', term, ok: true, index, hintIndex: 0, hintTerm: 0, round, sentUs });
  commitUpTo(server, Math.min(commit, index), turn);
}

/** There is a leader in this term, so no other election is needed. */
function hearLeader(server: RaftServer, leader: string, turn: Turn): void {
  const { role: was, durable } = server;
  turn.facts?.push(
    server.leader === leader && was === 'follower'
      ? { type: 'heartbeat', leader }
      : { type: 'follows', leader, term: durable.term, was },
  );
  if (was !== 'follower') changeRole(server, { type: 'leaderCalls' }, turn);
  server.leader = leader;
  server.leaderHeardUs = turn.nowUs;
  resetElectionTimer(server, turn);
}

function refuse(
  server: RaftServer,
  to: string,
  { prevIndex, round, sentUs }: AppendEntries,
  hintIndex: number,
  hintTerm: number,
  turn: Turn,
): void {
  const { term } = server.durable;
  const index = prevIndex;
  send(turn, to, { type: 'appendReply', term, ok: false, index, hintIndex, hintTerm, round, sentUs });
}

/**
 * Adds the missing entries. An entry that contradicts the log replaces the old one, and all later entries are
 * removed. An entry that agrees changes nothing, so a late message removes nothing.
 * @returns the number of entries that were added
 */
function takeEntries(server: RaftServer, entries: readonly Entry[], turn: Turn): number {
  const { durable } = server;
  let taken = 0;
  for (const entry of entries) {
    if (entry.index <= durable.snapshot.index || termAt(durable, entry.index) === entry.term) continue;
    if (entry.index <= lastIndex(durable)) cut(server, entry, turn);
    append(durable, entry);
    taken++;
    if (entry.kind === 'config') {
      server.config = entry.config;
      server.configIndex = entry.index;
    }
  }
  return taken;
}

/** Removes entries that were never committed. A configuration among them no longer counts. */
function cut(server: RaftServer, { index, term }: Entry, turn: Turn): void {
  const { durable } = server;
  turn.facts?.push({
    type: 'dropped',
    from: index,
    to: lastIndex(durable),
    isOlder: lastTerm(durable) < term,
  });
  cutFrom(durable, index);
  if (server.configIndex >= index) findConfig(server);
}

function findConfig(server: RaftServer): void {
  const { config, index } = configAt(server.durable, lastIndex(server.durable));
  server.config = config;
  server.configIndex = index;
}

/** Handles a snapshot. The leader sends it when its log no longer has the entries that this server lacks. */
export function onSnapshot(server: RaftServer, from: string, message: InstallSnapshot, turn: Turn): void {
  const { durable } = server;
  const { snapshot, round, sentUs } = message;
  if (message.term >= durable.term) {
    hearLeader(server, from, turn);
    if (snapshot.index > server.commitIndex) {
      turn.facts?.push({ type: 'installed', leader: from, index: snapshot.index });
      replaceBySnapshot(durable, snapshot);
      persist(turn);
      server.store = copyStore(snapshot.store);
      server.commitIndex = snapshot.index;
      server.committedConfig = snapshot.config;
      findConfig(server);
      turn.effects.push({ type: 'snapshot', index: snapshot.index });
    }
  } else
    turn.facts?.push({ type: 'refusedOldTerm', leader: from, term: message.term, ownTerm: durable.term });
  const { term } = durable;
  const ok = message.term === term;
  const { index } = snapshot;
  send(turn, from, { type: 'appendReply', term, ok, index, hintIndex: 0, hintTerm: 0, round, sentUs });
}
