/** The state of a consumer group at its coordinator: members, generations, offsets. Rules [PL24] … [PL27], [PL33]. */
import { assign, type Assignor } from './assignment';

export type GroupRules = {
  assignor: Assignor;
  /**
   * True: members keep their partitions until another member needs them. False: all members first give up all
   * partitions.
   */
  cooperative: boolean;
  /** False is a deliberate mistake: every commit is accepted, whoever sends it. */
  checksGeneration: boolean;
};

export type Member = {
  /** The consumer. */
  id: string;
  /** Differs for each process of the consumer. */
  memberId: string;
  /** Topic partitions that the member had when it joined this generation. */
  owned: number[];
  /** The member has joined the next generation. */
  joined: boolean;
};

export type ConsumerGroup = {
  generation: number;
  /** The group waits for its members to join the next generation. */
  joining: boolean;
  members: Member[];
  /** Members whose consumer has restarted. They never join again, but a rebalance waits for them [PL33]. */
  abandoned: Member[];
  /**
   * For each topic partition: the member that may read it, empty for none. `committed` is the offset from which
   * reading continues, −1 for none yet.
   */
  owners: string[];
  committed: number[];
};

export function createGroup(partitions: number): ConsumerGroup {
  return {
    generation: 0,
    joining: false,
    members: [],
    abandoned: [],
    owners: Array.from({ length: partitions }, () => ''),
    committed: Array.from({ length: partitions }, () => -1),
  };
}

/** A member joins with its present partitions. All others must join again [PL24]. */
export function joinGroup(group: ConsumerGroup, id: string, owned: readonly number[], memberId = id): void {
  const known = group.members.find((member) => member.id === id);
  if (known?.memberId === memberId) {
    known.owned = [...owned];
    known.joined = true;
  } else {
    // The coordinator cannot tell that the new member and the silent one are the same consumer [PL33].
    if (known) group.abandoned.push(known);
    leaveGroup(group, id);
    group.members.push({ id, memberId, owned: [...owned], joined: true });
    group.members.sort((a, b) => (a.id < b.id ? -1 : 1));
  }
  gather(group, id);
}

/** A member has left. The others share its partitions [PL24]. */
export function leaveGroup(group: ConsumerGroup, id: string): boolean {
  if (!group.members.some((member) => member.id === id)) return false;
  group.members = group.members.filter((member) => member.id !== id);
  group.owners = group.owners.map((owner) => (owner === id ? '' : owner));
  gather(group, '');
  return true;
}

/** Prepares a new generation. All members except one must still join it. */
export function gather(group: ConsumerGroup, except: string): void {
  if (group.joining) return;
  group.joining = true;
  for (const member of group.members) member.joined = member.id === except;
}

export function allJoined({ members, abandoned }: ConsumerGroup): boolean {
  return abandoned.length === 0 && members.every(({ joined }) => joined);
}

/** The result of a round. */
export type Round = {
  /**
   * Number of topic partitions that one member must give up before another may have them. This takes one more round.
   */
  pending: number;
  /** The number of partitions that are not read during the round: all, or only those that change their owner. */
  stopped: number;
  /** Member ids of those that did not join in time. */
  gone: string[];
};

/** Starts the next generation with the members that have joined [PL25] [PL26]. */
export function beginGeneration(group: ConsumerGroup, rules: GroupRules): Round {
  const late = [...group.abandoned.splice(0), ...group.members.filter(({ joined }) => !joined)];
  const gone = late.map(({ memberId }) => memberId);
  group.members = group.members.filter(({ joined }) => joined);
  const { members, owners } = group;
  const has = new Map<number, string>();
  for (const { id, owned } of members) for (const p of owned) has.set(p, id);
  const ids = members.map(({ id }) => id);
  const before = owners.map((owner, p) => has.get(p) ?? owner);
  const target = assign(rules.assignor, owners.length, ids, before);
  let pending = 0;
  let stopped = 0;
  group.owners = target.map((owner, p) => {
    const holder = has.get(p) ?? '';
    const waits = rules.cooperative && holder !== '' && holder !== owner;
    if (waits) pending++;
    if (waits || (!rules.cooperative && owners[p] !== '')) stopped++;
    return waits ? '' : owner;
  });
  group.generation++;
  group.joining = false;
  return { pending, stopped, gone };
}

/** Topic partitions of a member in this generation. */
export function ownedBy({ owners }: ConsumerGroup, id: string): number[] {
  return owners.flatMap((owner, p) => (owner === id ? [p] : []));
}

/**
 * A member commits its offset. The commit counts only if the member belongs to the current generation, or to the last
 * one while the next one is being prepared [PL27].
 */
export function commitOffset(
  group: ConsumerGroup,
  rules: GroupRules,
  by: { id: string; generation: number },
  partition: number,
  offset: number,
): boolean {
  const belongs = by.generation === group.generation && group.members.some(({ id }) => id === by.id);
  if (rules.checksGeneration && !belongs) return false;
  group.committed[partition] = offset;
  return true;
}
