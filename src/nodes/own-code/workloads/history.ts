/** What the reviews of all workloads share. */
import { RECOVERY_US, TIMEOUT_US } from '../shared/rules';
import type { Finding, History, Op, Workload } from './operation';

export const NOT_DONE = 'which means “not done”';

export function firstOf<T>(all: Iterable<T>, find: (one: T) => Finding | null): Finding | null {
  for (const one of all) {
    const finding = find(one);
    if (finding) return finding;
  }
  return null;
}

/** An answer has had as much time to spread before a last question as the last timely one. */
export const isDue = ({ endedUs }: Op, last: Op): boolean =>
  endedUs + RECOVERY_US - TIMEOUT_US <= last.askedUs;

/** Judges the operations again from the first late answer on, as if their clients had waited. */
export function replay(
  judge: Workload['judge'],
  { ops, ids, stored }: Pick<History, 'ops' | 'ids' | 'stored'>,
): Finding | null {
  const first = ops.findIndex(({ isLate }) => isLate);
  if (first < 0) return null;
  return firstOf([...ops.entries()].slice(first), ([index, op]) => {
    const open = ops
      .slice(index + 1)
      .filter(({ askedUs }) => askedUs <= op.endedUs)
      .map((one): Op => ({ ...one, end: 'none', code: -1, got: [] }));
    const finding = judge(op, {
      ops: ops.slice(0, index),
      open,
      ids,
      stored,
      isSettled: false,
      absent: null,
    });
    return finding && !finding.isDoubt ? { ops: [op], ...finding } : null;
  });
}

/** For a rule under which no answer makes a later one wrong. */
export const replayLate = (judge: Workload['judge'], history: History): Finding | null =>
  replay((op, known) => (op.isLate ? judge(op, known) : null), history);
