/** A hook that polls the servers for just the ranges of their logs that the grid can show. */
import type { ReplicatedLog } from '../../../nodes/serving/view';
import { AROUND, MOST_COLUMNS, type Window } from '../../diagram/widgets/log/columns';
import { NONE, useLab } from '../../state/run/store';
import { useClashes, type NodeClash } from '../cluster/use-clashes';
import { usePictures } from '../cluster/use-pictures';
import { logsOf, namedBy, type Named, type NodeLog } from './logs';

export interface LogsView {
  logs: NodeLog[];
  window: Window;
  /** The entry that the next message refers to. */
  named: Named | null;
  clashes: readonly NodeClash[];
}

const COUNT = MOST_COLUMNS + AROUND;
/** The number of columns shown after a conflict. */
const AFTER_CLASH = 2;

/**
 * The logs with the entries that may be visible: the newest, those at the end of the shortest log, and the one that the
 * next message refers to.
 * @param scrolledTo the last index that the user has scrolled to; null to follow a conflict or the newest entries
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
