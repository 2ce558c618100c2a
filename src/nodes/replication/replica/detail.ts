/** The detail view of a replica: its log, in the same columns as those of its group. */
import { stateOf as nodeStateOf, US_PER_MS } from '../../../kernel/index';
import { lastIndex, type Entry } from '../../../patterns/replication/index';
import { defineDetail, type Seen, type Watched } from '../../display/details/contract';
import type { CardDetail } from '../../display/details/widgets';
import { NO_NUMBER, noteOver, type LogEntry, type LogRow, type LogRows } from '../../display/details/log';
import { areConnected } from '../../display/details/reach';
import { lasting } from '../../wording/phrases';
import { acksOf } from '../acks';
import { copiesOf, entriesOf, numberOf, tailOf, type Copies, type Copy } from '../copies-seen';
import { REPLICA } from '../kinds';
import { followedWrite } from '../saved-write';
import { callers } from './detail-callers';
import { copyArrows, fork, forkHead } from './detail-fork';
import type { ReplicaContext, ReplicaState } from './state';

type Params = ReplicaContext['params'];

/** So many of the newest entries are given, and so many on each side of the end of a log that stands still. */
const WINDOW = { newest: 120, around: 12 };

/** So many of the last entries of a replaced primary stay in sight. */
const KEPT_COLUMNS = 6;
const WAITS = ['replicate, then “saved”', 'acks first'];
const UNCONFIRMED = ['waiting for an ack', 'waiting'];

function shownOf(copy: Copy, { primary, former, fork }: Copies): Entry[] {
  const [last, end] = [lastIndex(primary.disk.store), (former ?? fork).kept];
  const from = Math.max(1, last - WINDOW.newest);
  return [
    ...entriesOf(copy, end - WINDOW.around, Math.min(from - 1, end + WINDOW.around)),
    ...entriesOf(copy, from),
  ];
}

function stateOf({ index, term }: Entry, own: Copy, { primary, all }: Copies): LogEntry['state'] {
  const isConfirmed = index <= own.disk.acknowledged;
  if (index > own.kept) return isConfirmed ? 'harm' : 'tentative';
  if (own !== primary) return 'settled';
  if (!isConfirmed && term === own.disk.term) return 'tentative';
  return all.some((other) => other !== own && other.kept >= index) ? 'settled' : 'fresh';
}

function entriesFor(own: Copy, copies: Copies): LogEntry[] {
  const { primary, fork } = copies;
  const found = new Map<number, LogEntry['state']>();
  // A primary that was replaced waits for nothing.
  if (own !== copies.former)
    for (const entry of shownOf(primary, copies)) found.set(numberOf(copies, primary, entry), 'due');
  for (const { index } of shownOf(fork, copies))
    if (index > fork.kept && index <= fork.disk.acknowledged) found.set(index, 'gap');
  for (const entry of shownOf(own, copies))
    found.set(numberOf(copies, own, entry), stateOf(entry, own, copies));
  return [...found].map(([at, state]) => ({ at, state })).sort((a, b) => a.at - b.at);
}

function noteOf(entries: readonly LogEntry[], own: Copy, { primary, former }: Copies): LogRow['note'] {
  const saved = former?.disk.acknowledged ?? 0;
  const hasAll = own === primary && former !== undefined && saved > 0 && saved <= former.kept;
  return (
    noteOver(entries, 'harm', ['users were told “saved”'], 'hurts') ??
    noteOver(entries, 'gap', ['lost in the failover', 'lost'], 'hurts') ??
    (hasAll ? { from: saved - 2, to: saved, words: ['has every acknowledged write'] } : undefined) ??
    noteOver(entries, 'tentative', own === primary && own.isUp ? UNCONFIRMED : ['never acked']) ??
    noteOver(entries, 'fresh', ['acked, not yet replicated', 'not yet sent'], 'warns')
  );
}

function labelledValueOf({ world }: Watched, own: Copy, { primary, former }: Copies): LogRow['said'] {
  const [lost, behind] = [own.disk.acknowledged - own.kept, primary.kept - own.kept];
  if (lost > 0) return { value: lost, says: 'lost', stress: 'hurts' };
  if (own === former) return { value: 0, says: 'lost' };
  if (own === primary) return { value: '', says: own.isUp ? 'accepts writes' : '' };
  // After a failover a second count would be taken for that of the lost writes.
  if (former) return { value: '', says: areConnected(world, own.id, primary.id) ? 'replicates' : '' };
  return behind > 0 || (own.isUp && primary.isUp)
    ? { value: Math.max(0, behind), says: 'behind' }
    : { value: '', says: '' };
}

function log(seen: Watched<Params>): LogRows | null {
  const { world, params, node } = seen;
  const copies = copiesOf(world, params.group);
  const own = copies?.all.find(({ id }) => id === node.id);
  if (!copies || !own) return null;
  const saved = followedWrite(seen, copies);
  const followed = saved && numberOf(copies, saved.copy, saved.entry);
  const entries = entriesFor(own, copies).map((one) => ({ ...one, isFollowed: one.at === followed }));
  const end = (copies.former ?? copies.fork).kept;
  const tail = Array.from({ length: Math.min(4, tailOf(copies.fork)) }, (_, i) => end + 1 + i);
  // The same number of columns with and without lost writes, so that a fix moves no entry.
  const before = Array.from({ length: KEPT_COLUMNS - tail.length }, (_, i) => end - i);
  const keep = copies.former || tail.length > 0 ? [...tail, ...before] : [];
  const leads = own === copies.primary && own.isUp;
  // The bracket of blocked writes begins at the oldest.
  if (leads && saved && !('toldUs' in saved))
    keep.push(
      ...entries
        .filter(({ state }) => state === 'tentative')
        .slice(0, 1)
        .map(({ at }) => at),
    );
  const hasWaited =
    leads && !copies.former && saved?.copy === own && 'toldUs' in saved && saved.ackedBy.length > 0;
  const note =
    hasWaited && followed ? { from: followed, to: followed, words: WAITS } : noteOf(entries, own, copies);
  const acks = acksOf(seen, copies, own);
  const needsAcks = leads && acks.needed > 0 && !nodeStateOf(node, REPLICA)?.alone;
  const row = { entries, note, ...(needsAcks ? { acks } : { said: labelledValueOf(seen, own, copies) }) };
  return { is: 'log', form: 'row', group: params.group, rows: [row], keep };
}

function head({ state, params }: Seen<ReplicaState, Params>): Pick<CardDetail, 'setting' | 'said'> {
  if (state.role === 'replica') return { setting: 'replica: applies the primary’s writes', said: NO_NUMBER };
  const role = state.durable.term > 1 ? 'new primary' : 'primary';
  const every = lasting(params.shipEveryMs * US_PER_MS);
  if (params.waitsFor === 'none')
    return {
      setting: params.shipEveryMs > 0 ? `${role}: ships its log every ${every}` : role,
      said: NO_NUMBER,
    };
  const first = params.waitsForCount === 1 ? 'the first ack' : `${params.waitsForCount} acks`;
  const awaited = params.waitsFor === 'all' ? 'every replica’s ack' : first;
  return {
    setting: `${role}: ${state.alone ? 'fell back to async' : `waits for ${awaited}`}`,
    said: NO_NUMBER,
  };
}

export const detail = defineDetail<ReplicaState, Params>({
  kind: REPLICA,
  head: (seen) => (seen.shows.includes('fork') ? forkHead(seen) : head(seen)),
  lasting: { log, fork },
  lends: { callers },
  arrows: copyArrows,
});
