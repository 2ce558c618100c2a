/** Keeps the cached checkpoints and marks of inactive branches within a memory budget. */
import { bytesOf, thinCheckpoints, type Checkpoint } from './checkpoints';
import { limitMarks, type MarkList } from './marks';
import type { Rejections } from './rejections';

/** What a session caches for a branch: its checkpoints (`list`), its timeline marks and its rejected inputs. */
export interface BranchCache {
  /** The checkpoints, in order of time, the first at time 0. */
  list: readonly Checkpoint[];
  marks: MarkList;
  rejections: Rejections;
}

/** The maximum number of marks of all inactive branches together. */
const MAX_INACTIVE_MARKS = 20_000;

/**
 * Shrinks the caches of inactive branches to the budget. Nothing is lost, since their inputs suffice to run them again.
 * A branch's last checkpoint is removed last, because switching to a branch shows its end.
 */
export function shrinkInactiveCaches(
  caches: ReadonlyMap<string, BranchCache>,
  currentId: string,
  budgetBytes: number,
): void {
  const others = [...caches].filter(([id]) => id !== currentId).map(([, one]) => one);
  for (const one of others) {
    one.list = thinCheckpoints(one.list, Infinity, budgetBytes / others.length, 0);
    one.marks = limitMarks(one.marks, MAX_INACTIVE_MARKS / others.length);
  }
  let bytes = others.reduce((sum, { list }) => sum + bytesOf(list), 0);
  const lastEventOf = ({ list }: BranchCache): number => list[list.length - 1].events;
  // Branches that are fast to run again lose their checkpoints first.
  for (const one of others.sort((a, b) => lastEventOf(a) - lastEventOf(b))) {
    if (bytes <= budgetBytes) return;
    const [start] = one.list;
    bytes -= bytesOf(one.list) - bytesOf([start]);
    one.list = [start];
  }
}
