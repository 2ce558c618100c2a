/** The undo and redo stacks of a run: the input log before each change. `log-changes.ts` applies them. */
import { create } from 'zustand';
import type { InputLog } from '../../../protocol/messages';
import type { ResumePoint } from './store';

/** A step for undo or redo. */
export interface UndoStep {
  /** The change in a few words: `s2 crash`. */
  words: string;
  /** The log to return to. */
  log: InputLog;
  /** The run to which the log belongs, when another run was started in its place. */
  place?: ResumePoint;
  page?: PageSnapshot;
}

/** The state around a run, such as its lesson and comparisons. */
export interface PageSnapshot {
  /** Call once the run is on screen again. */
  restore: () => Promise<void>;
  /** Captures the present state, for the inverse step. */
  retake: () => PageSnapshot;
}

interface History {
  past: readonly UndoStep[];
  future: readonly UndoStep[];
  /** Changes with the same name in quick succession are one step. */
  joins: { name: string; atMs: number } | null;
}

const EMPTY: History = { past: [], future: [], joins: null };
const MAX_UNDO_STEPS = 200;
const MERGE_WITHIN_MS = 1_200;

export const useHistory = create<History>(() => EMPTY);

/**
 * Pushes a change onto the undo stack.
 * @param mergeKey a name for the changed thing; quick changes with the same name are one step
 */
export function recordUndoStep(step: UndoStep, mergeKey = ''): void {
  const nowMs = performance.now();
  useHistory.setState(({ past, joins }) => {
    const isMerged = mergeKey !== '' && joins?.name === mergeKey && nowMs - joins.atMs < MERGE_WITHIN_MS;
    return {
      past: isMerged ? past : [...past, step].slice(-MAX_UNDO_STEPS),
      future: [],
      joins: mergeKey === '' ? null : { name: mergeKey, atMs: nowMs },
    };
  });
}

/** Makes a change, and if it succeeds, records `step` in place of its own steps. A double click is one step too. */
export async function recordAsOneStep(step: UndoStep, change: () => Promise<boolean>): Promise<void> {
  const before = useHistory.getState();
  if (!(await change())) return;
  restoreHistory(before);
  recordUndoStep(step, step.words);
}

/** Notes that the user leaves the lab. Undo in the next lab returns to this run. */
export function recordLeavingLab(resumePoint: ResumePoint | null): void {
  if (!resumePoint || pendingNavigation) return;
  const last = useHistory.getState().past.at(-1);
  const hasChanges = last && (last.place?.labId ?? resumePoint.labId) === resumePoint.labId;
  if (hasChanges)
    recordUndoStep({
      words: `leave ${resumePoint.lab.scenario.title}`,
      log: resumePoint.spec.log,
      place: resumePoint,
    });
  else useHistory.setState({ future: [], joins: null });
}

/** An undo or redo that leads to a run of another lab, and waits until the page has navigated there. */
interface PendingNavigation {
  /** The run to restore. */
  place: ResumePoint;
  /** Called once the run has been restored in that lab. */
  arrived: () => void;
}

let pendingNavigation: PendingNavigation | null = null;

export function beginNavigation(next: PendingNavigation): void {
  pendingNavigation = next;
}

/**
 * Clears the pending navigation. Called when a lab is being opened.
 * @returns the run to restore in this lab, if there is one
 */
export function endNavigation(labId: string): PendingNavigation | null {
  const ended = pendingNavigation;
  pendingNavigation = null;
  return ended?.place.labId === labId ? ended : null;
}

/** Notes an undone step. `redoStep` repeats it. */
export function noteUndone(redoStep: UndoStep): void {
  useHistory.setState(({ past, future }) => ({
    past: past.slice(0, -1),
    future: [...future, redoStep],
    joins: null,
  }));
}

/** Notes a repeated step. `undoStep` undoes it. */
export function noteRedone(undoStep: UndoStep): void {
  useHistory.setState(({ past, future }) => ({
    past: [...past, undoStep],
    future: future.slice(0, -1),
    joins: null,
  }));
}

export function clearHistory(): void {
  useHistory.setState({ past: [], future: [] });
}

export function restoreHistory(saved: History): void {
  useHistory.setState(saved);
}
