/** The saved data of the branches that are not on screen, within a budget. */
import { bytesOf, thin, type Checkpoint } from './checkpoints';
import { fewerMarks, type MarkList } from './marks';

/** The data that a session keeps of a branch: checkpoints, of which the first is at the start, and marks. */
export interface Known {
  list: readonly Checkpoint[];
  marks: MarkList;
}

/** The most marks that all branches that are not on screen keep together. */
const MARKS_ASIDE = 20_000;

/**
 * Reduces the data of branches that are not on screen to the budget. Their inputs are enough to run them again. The
 * last checkpoint of a branch is removed last, because a user who returns to the branch sees its end.
 */
export function setAside(known: ReadonlyMap<string, Known>, shown: string, budget: number): void {
  const others = [...known].filter(([id]) => id !== shown).map(([, one]) => one);
  for (const one of others) {
    one.list = thin(one.list, Infinity, budget / others.length, 0);
    one.marks = fewerMarks(one.marks, MARKS_ASIDE / others.length);
  }
  let bytes = others.reduce((sum, { list }) => sum + bytesOf(list), 0);
  const lastOf = ({ list }: Known): number => list[list.length - 1].events;
  // Branches that are fast to run again lose their checkpoints first.
  for (const one of others.sort((a, b) => lastOf(a) - lastOf(b))) {
    if (bytes <= budget) return;
    const [start] = one.list;
    bytes -= bytesOf(one.list) - bytesOf([start]);
    one.list = [start];
  }
}
