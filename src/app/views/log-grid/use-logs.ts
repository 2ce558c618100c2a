import type { ReplicatedLog } from '../../../nodes/serving/view';
import { AROUND, MOST_COLUMNS, type Window } from '../../diagram/widgets/log/columns';
import { NONE, useLab } from '../../state/run/store';
import { useClashes, type NodeClash } from '../cluster/use-clashes';
import { usePictures } from '../cluster/use-pictures';
import { logsOf, namedBy, type Named, type NodeLog } from './logs';

export interface LogsView {
  logs: NodeLog[];
  window: Window;
  /** The entry that the next message names. */
  named: Named | null;
  clashes: readonly NodeClash[];
}

const COUNT = MOST_COLUMNS + AROUND;
/** The columns end so many places after a clash. */
const AFTER_CLASH = 2;

/**
 * The logs with the entries that can be in sight: their ends, the end of the shortest, and what the next message names.
 * @param scrolledTo the index at which the user has ended the columns; null to follow a clash, or else the newest entries
 */
export function useLogs(scrolledTo: number | null): LogsView | null {
  const letter = useLab(({ step }) => step?.next?.letter ?? null);
  const glances = usePictures<ReplicatedLog>('replicated-log', { from: null, count: COUNT });
  const tails = logsOf(glances ?? NONE);
  const ends = tails.map(({ lastIndex }) => lastIndex);
  const last = Math.max(0, ...ends);
  const named = letter && namedBy(letter, tails);
  const clashes = useClashes();
  const pinned = letter || scrolledTo !== null ? undefined : clashes.at(0)?.at;
  const end = Math.min(last, scrolledTo ?? (pinned ?? last) + AFTER_CLASH);
  const shortest = Math.max(1, Math.min(last, ...ends));
  const keep = pinned !== undefined ? [pinned] : end < last ? [] : [...(named ? [named.at] : []), shortest];
  const far = keep.map((at) => (at - AROUND > last - COUNT || last <= COUNT ? null : at - AROUND));
  const parts = [
    usePart(end < last ? end - COUNT + AROUND : null, COUNT),
    usePart(far.at(0) ?? null, 2 * AROUND + 1),
    usePart(far.at(1) ?? null, 2 * AROUND + 1),
  ];
  return glances && { logs: logsOf(glances, parts), window: { last, end, keep }, named, clashes };
}

function usePart(from: number | null, count: number) {
  const part = usePictures<ReplicatedLog>('replicated-log', { from, count }, from === null ? NONE : null);
  return from === null ? null : part;
}
