/** The transitions of one state machine, read from the run's marks (its record of notable events). */
import type { MachineView, Mark, StateChange, StateChart } from '../../../protocol/messages';

/** A recorded transition. After a rewind it may lie ahead of the playhead. */
export interface RecordedTransition {
  /** The number of the event that caused it; null when the run has no mark of it. */
  event: number | null;
  change: StateChange;
}

/** Identifies the machine whose history is wanted. */
interface HistorySubject {
  node: string;
  /** The machine's id. */
  machine: string;
  chart: StateChart;
}

/** Changes of the node's own state name no machine, so they are recognised by their states. */
export function isTransitionOf(
  { machine, change }: NonNullable<Mark['moved']>,
  id: string,
  chart: StateChart,
): boolean {
  const isState = (state: string): boolean => chart.modes.some((one) => one.id === state);
  return machine === '' ? isState(change.from) && isState(change.to) : machine === id;
}

/** The changes of a machine, oldest first. */
export function historyOf(
  marks: readonly Mark[],
  { node, machine, chart }: HistorySubject,
): RecordedTransition[] {
  return marks.flatMap(({ node: at, moved, event }) =>
    at === node && moved && isTransitionOf(moved, machine, chart) ? [{ event, change: moved.change }] : [],
  );
}

/** The changes of one operation up to the playhead, with the events of those that are among the `marked` ones. */
export function operationHistory(
  changes: readonly StateChange[],
  marked: readonly RecordedTransition[],
): RecordedTransition[] {
  return changes.map((change) => ({
    change,
    event:
      marked.find((one) => one.change.atUs === change.atUs && one.change.to === change.to)?.event ?? null,
  }));
}

/** Whether the history of an operation lacks its beginning, as after a restart of its node. */
export function lacksBeginning({ chart, mode, operation }: MachineView): boolean {
  return operation?.history !== undefined && (operation.history.at(0)?.from ?? mode) !== chart.initial;
}

/** The index of the last transition within the first `events` events; -1 when there is none. */
export function transitionIndexAt(changes: readonly RecordedTransition[], events: number): number {
  return changes.findLastIndex(({ event }) => event === null || event <= events);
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
