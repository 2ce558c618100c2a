/** The common parts of the answers to `whyWaiting`. */
import type { Wait, WaitContext } from './index';
import { abridged, linked } from '../wording/phrases';
import type { Lookup } from '../toolkit/traits/looking-up';

/** The context of a node of any kind. */
export type Surroundings = Omit<WaitContext<unknown, unknown>, 'state' | 'params'>;

const MAX_NAMED = 3;

/** Nodes that give no response, and why: `{l3} and {l4}, which are down`. */
export function describeAbsent({ nodes }: Surroundings, ids: readonly string[]): string {
  const absent = ids.map((id) => nodes.find((node) => node.id === id));
  const names = ids.length > MAX_NAMED ? `{${ids[0]}}, {${ids[1]}} and ${ids.length - 2} more` : linked(ids);
  const which = `${names}, which ${ids.length === 1 ? 'is' : 'are'}`;
  if (absent.every((node) => !node?.up)) return `${which} down`;
  return `${which} ${absent.every((node) => node?.up && node.pauses > 0) ? 'paused' : 'unreachable'}`;
}

/** A wait for those of some nodes that are out of reach; null when there is none. Their names follow `says`. */
export function waitForAbsent(
  context: Surroundings,
  ids: readonly string[],
  wait: Wait,
  from?: string,
): Wait | null {
  const absent = [...new Set(ids)].filter((id) => id !== '' && !context.reaches(id, from)).sort();
  return absent.length === 0 ? null : { ...wait, says: `${wait.says} ${describeAbsent(context, absent)}` };
}

/** The nodes of which a decision needs a certain number. `noun` is their plural. */
interface Quorum {
  members: readonly string[];
  needed: number;
  noun: string;
  of: Wait['of'];
}

/** Null when the node `from` reaches enough members. */
export function waitForQuorum(
  { me, reaches }: Surroundings,
  { members, needed, noun, of }: Quorum,
  from = me.id,
): Wait | null {
  const reached = members.filter((id) => reaches(id, from)).length;
  if (reached >= needed) return null;
  const lacks = needed === (members.length >> 1) + 1 ? 'majority' : 'quorum';
  const count = reached === 0 ? 'none' : `only ${reached}`;
  const says = `{${from}} has no ${lacks}: it reaches ${count} of ${members.length} ${noun}${abridged(`, and needs ${needed}`)}`;
  return { reason: 'noQuorum', of, says };
}

/** For a member of a consensus cluster, which needs a leader with a quorum. `leader` is empty when it knows none. */
export function waitForLeader(context: Surroundings, quorum: Quorum, leader: string): Wait | null {
  if (!quorum.members.includes(context.me.id)) return null;
  if (context.reaches(leader)) return waitForQuorum(context, quorum, leader);
  return (
    waitForQuorum(context, quorum) ??
    waitForAbsent(context, [leader], {
      reason: 'leaderAbsent',
      of: quorum.of,
      says: `until a timeout, {${context.me.id}} still follows`,
    })
  );
}

/** For a caller whose cached list from a registry is missing, or names instances that are out of reach. */
export function waitForList(context: Surroundings, lookup: Lookup | null): Wait | null {
  if (!lookup) return null;
  const { me, reaches } = context;
  const { at, instances } = lookup;
  const wait = (reason: string, says: string): Wait => ({
    reason,
    of: 'requests',
    says: `{${me.id}} ${says}`,
  });
  if (!instances)
    return waitForAbsent(context, [at], wait('noList', 'can call nobody until it gets a list from'));
  const isStale = instances.some((id) => !reaches(id));
  if (isStale && !reaches(at))
    return waitForAbsent(context, [at], wait('registryAbsent', 'cannot refresh its stale list from'));
  return waitForAbsent(context, instances, wait('staleList', 'has a cached list that still names'));
}
