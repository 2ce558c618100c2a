/** The logs of a group of replicas as an observer sees them: which one counts, and where another has left it. */
import { diskOf, type SeenNode } from '../../kernel/index';
import { entryAt, lastIndex, meetingPoint, type Entry } from '../../patterns/replication/index';
import { REGION, REPLICA } from './kinds';
import type { ReplicaDisk } from './replica/state';

export interface Copy {
  id: string;
  isUp: boolean;
  disk: Readonly<ReplicaDisk>;
  /** Up to this entry its log is that of the primary. */
  kept: number;
}

export interface Copies {
  all: readonly Copy[];
  /** The primary of the newest term, whether it runs or not. */
  primary: Copy;
  /** The copy with the most entries that the primary lacks; the primary where there are none. */
  fork: Copy;
  /** The primary before this one, while it has not heard of the new term. */
  former: Copy | undefined;
}

/** The number of entries that the primary lacks. */
export function tailOf({ disk, kept }: Copy): number {
  return lastIndex(disk.store) - kept;
}

/** Those that exist of the entries from one index to another. */
export function entriesOf({ disk }: Copy, from: number, to = lastIndex(disk.store)): Entry[] {
  return Array.from(
    { length: Math.max(0, to - from + 1) },
    (_, i) => entryAt(disk.store, from + i) ?? [],
  ).flat();
}

/** Null while no member has been primary. */
export function copiesOf({ nodes }: { readonly nodes: readonly SeenNode[] }, group: string): Copies | null {
  const members = nodes.flatMap((node) => {
    const disk =
      node.present && node.params.group === group && (diskOf(node, REPLICA) ?? diskOf(node, REGION));
    return disk ? [{ id: node.id, isUp: node.up, disk }] : [];
  });
  const leaders = members
    .filter(({ id, disk }) => disk.primary === id)
    .sort((a, b) => b.disk.term - a.disk.term);
  const newest = leaders.at(0);
  if (!newest) return null;
  const all = members.map((one) => {
    const { store } = one.disk;
    return { ...one, kept: meetingPoint(newest.disk.store, { last: lastIndex(store), terms: store.terms }) };
  });
  const primary = all[members.indexOf(newest)];
  const fork = all.reduce((most, one) => (tailOf(one) > tailOf(most) ? one : most), primary);
  return { all, primary, fork, former: all.find(({ id }) => id === leaders.at(1)?.id) };
}

/** The number under which an entry is shown. A new primary uses the indexes of lost entries again, and these do not. */
export function numberOf({ fork }: Copies, copy: Copy, { index }: Pick<Entry, 'index'>): number {
  const isAfterFork = index > fork.kept && copy.kept > fork.kept;
  return index + (isAfterFork ? tailOf(fork) : 0);
}
