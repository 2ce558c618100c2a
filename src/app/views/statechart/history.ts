/** The transitions of one state machine, read from the run's marks (its record of notable events). */
import type { Mark, StateChange, StateChart } from '../../../protocol/messages';

/** A recorded transition. After a rewind it may lie ahead of the playhead. */
export interface RecordedTransition {
  /** The number of the event that caused it. */
  event: number;
  change: StateChange;
}

/** Identifies the machine whose history is wanted. */
interface HistorySubject {
  node: string;
  /** The machine's id. */
  machine: string;
  chart: StateChart;
}

/**
 * The changes of a machine, oldest first. Changes of the node's own state name no machine, so they are recognised by
 * their states.
 */
export function historyOf(
  marks: readonly Mark[],
  { node, machine, chart }: HistorySubject,
): RecordedTransition[] {
  const stateIds = new Set(chart.modes.map(({ id }) => id));
  return marks.flatMap(({ node: at, moved, event }) => {
    if (at !== node || !moved) return [];
    const { change } = moved;
    const isOwnTransition =
      moved.machine === '' ? stateIds.has(change.from) && stateIds.has(change.to) : moved.machine === machine;
    return isOwnTransition ? [{ event, change }] : [];
  });
}

/** The index of the last transition within the first `events` events; -1 when there is none. */
export function transitionIndexAt(changes: readonly RecordedTransition[], events: number): number {
  return changes.findLastIndex(({ event }) => event <= events);
}

/** A limited number of rows around an index of the history, newest first. */
export function rowsAround(
  changes: readonly RecordedTransition[],
  place: number,
  maxRows: number,
): { change: RecordedTransition; place: number }[] {
  const first = Math.max(0, Math.min(changes.length - maxRows, place - Math.floor(maxRows / 2)));
  return changes
    .slice(first, first + maxRows)
    .map((change, i) => ({ change, place: first + i }))
    .reverse();
}
