// @quick
/**
 * Sources:
 * - KF-1: follows from the definition.
 * - KF-2, KF-4: computed.
 * - KF-3: follows from the definitions.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  allJoined,
  arrive,
  arrivedCount,
  assign,
  beginGeneration,
  commitOffset,
  createArrivals,
  createGroup,
  hasArrived,
  joinGroup,
  leaveGroup,
  moved,
  ownedBy,
  type Assignor,
  type ConsumerGroup,
  type GroupRules,
} from './index';

/** Members in their order: c01, c02, … */
const members = (count: number): string[] =>
  Array.from({ length: count }, (_, i) => `c${String(i + 1).padStart(2, '0')}`);

const ASSIGNORS: readonly Assignor[] = ['range', 'roundRobin', 'sticky'];

describe('assignment', () => {
  it.each([
    [12, 3, 4, [6, 9, 3]],
    [12, 4, 3, [6, 9, 3]],
    [10, 3, 4, [4, 7, 2]],
    [100, 10, 11, [45, 90, 9]],
    [6, 3, 2, [3, 4, 2]],
  ])(
    '[PL21] [PL22] [PL23] GT KF-2: %i partitions, %i to %i members, %j change hands',
    (partitions, from, to, changes) => {
      const found = ASSIGNORS.map((assignor) => {
        const before = assign(assignor, partitions, members(from));
        return moved(before, assign(assignor, partitions, members(to), before));
      });
      expect(found).toEqual(changes);
    },
  );

  it('[PL21] GT KF-4: ten partitions in ranges for four', () => {
    const owners = assign('range', 10, members(4));
    expect(members(4).map((id) => owners.filter((owner) => owner === id).length)).toEqual([3, 3, 2, 2]);
    expect([...owners].sort()).toEqual(owners);
  });

  it('[PL20] [PL23] GT KF-1: min(P, C) have work, each partition one owner, as even as can be', async () => {
    const sizes = fc.tuple(
      fc.integer({ min: 1, max: 30 }),
      fc.integer({ min: 1, max: 12 }),
      fc.integer({ min: 1, max: 12 }),
    );
    await fc.assert(
      fc.property(fc.constantFrom(...ASSIGNORS), sizes, (assignor, [partitions, from, to]) => {
        const before = assign(assignor, partitions, members(from));
        const owners = assign(assignor, partitions, members(to), before);
        const counts = members(to).map((id) => owners.filter((owner) => owner === id).length);
        expect(counts.filter((count) => count > 0)).toHaveLength(Math.min(partitions, to));
        expect(counts.reduce((sum, count) => sum + count, 0)).toBe(partitions);
        expect(Math.max(...counts) - Math.min(...counts)).toBeLessThan(2);
      }),
    );
  });

  it('[PL20] nobody has anything in an empty group', () => {
    expect(assign('sticky', 2, [])).toEqual(['', '']);
  });
});

const rules: GroupRules = { assignor: 'sticky', cooperative: false, checksGeneration: true };

/** A group whose members have all joined. */
function groupOf(partitions: number, count: number, how = rules): ConsumerGroup {
  const group = createGroup(partitions);
  for (const id of members(count)) joinGroup(group, id, []);
  beginGeneration(group, how);
  return group;
}

describe('a rebalance', () => {
  it('[PL24] begins when a member comes or goes, and waits for all', () => {
    const group = groupOf(6, 2);
    joinGroup(group, 'c03', []);
    expect([group.joining, allJoined(group)]).toEqual([true, false]);
    joinGroup(group, 'c01', []);
    expect(beginGeneration(group, rules).gone).toEqual(['c02']);
    expect(group.generation).toBe(2);
    expect(ownedBy(group, 'c01')).toHaveLength(3);
    expect(leaveGroup(group, 'c03')).toBe(true);
    expect(leaveGroup(group, 'c03')).toBe(false);
    expect(group.owners.filter((owner) => owner === '')).toHaveLength(3);
  });

  it('[PL25] GT KF-3: eager, all partitions stop in one round', () => {
    const group = groupOf(12, 3);
    for (const id of members(4)) joinGroup(group, id, []);
    expect(beginGeneration(group, rules)).toMatchObject({ stopped: 12, pending: 0 });
    expect(members(4).map((id) => ownedBy(group, id).length)).toEqual([3, 3, 3, 3]);
  });

  it('[PL26] GT KF-3: cooperative, only those that move stop, and get their owner in a second round', () => {
    const how = { ...rules, cooperative: true };
    const group = groupOf(12, 3, how);
    const had = new Map(members(4).map((id) => [id, ownedBy(group, id)]));
    for (const id of members(4)) joinGroup(group, id, had.get(id) ?? []);
    expect(beginGeneration(group, how)).toMatchObject({ stopped: 3, pending: 3 });
    for (const id of members(3)) expect(had.get(id)).toEqual(expect.arrayContaining(ownedBy(group, id)));
    expect(ownedBy(group, 'c04')).toEqual([]);
    for (const id of members(4)) joinGroup(group, id, ownedBy(group, id));
    expect(beginGeneration(group, how)).toMatchObject({ stopped: 0, pending: 0 });
    expect(members(4).map((id) => ownedBy(group, id).length)).toEqual([3, 3, 3, 3]);
  });
});

describe('commits', () => {
  it('[PL27] count from members of the present generation alone, unless nobody checks', () => {
    const group = groupOf(2, 2);
    const by = { id: 'c01', generation: 1 };
    expect(commitOffset(group, rules, by, 0, 7)).toBe(true);
    expect(commitOffset(group, rules, { ...by, generation: 0 }, 0, 3)).toBe(false);
    expect(commitOffset(group, rules, { ...by, id: 'c09' }, 0, 3)).toBe(false);
    expect(group.committed).toEqual([7, -1]);
    expect(commitOffset(group, { ...rules, checksGeneration: false }, { ...by, generation: 0 }, 0, 3)).toBe(
      true,
    );
    expect(group.committed).toEqual([3, -1]);
  });
});

describe('numbers that arrive', () => {
  it('[PL31] [PL32] are counted as a set would, with room for what is missing alone', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 1, max: 30 })), (numbers) => {
        const arrivals = createArrivals();
        const seen = new Set<number>();
        for (const number of numbers) {
          expect(arrive(arrivals, number)).toBe(!seen.has(number));
          seen.add(number);
        }
        expect([arrivedCount(arrivals), arrivals.repeats]).toEqual([seen.size, numbers.length - seen.size]);
        expect(arrivals.missing.size).toBe(Math.max(0, ...numbers) - seen.size);
        for (let number = 1; number <= 31; number++)
          expect(hasArrived(arrivals, number)).toBe(seen.has(number));
      }),
    );
  });
});
