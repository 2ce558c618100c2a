/** Edits the input log of the run on screen, and carries out undo and redo. `history.ts` holds their stacks. */
import { navigate } from 'wouter/use-hash-location';
import type { LogEdit } from '../../../protocol/messages';
import { controller } from './controller';
import { restoreContext } from './experiments';
import {
  noteRedone,
  noteUndone,
  recordUndoStep,
  beginNavigation,
  useHistory,
  type UndoStep,
} from './history';
import { notify, storeLog, type Notice } from './store';
import { dismissMinorNotices } from './store-actions';

/** Edits that do not change the run itself. */
const LABEL_EDITS: ReadonlySet<LogEdit['kind']> = new Set<LogEdit['kind']>(['rename', 'bookmark', 'unmark']);

/**
 * Changes the input log. Everything after the change is simulated again, and the playhead stays where it is.
 * @param undoLabel a short label for the change
 * @param mergeKey see `recordUndoStep`
 * @returns whether the change was possible
 */
export async function changeLog(undoLabel: string, edit: LogEdit, mergeKey = ''): Promise<boolean> {
  const response = LABEL_EDITS.has(edit.kind)
    ? await controller.request('editLog', { edit })
    : await controller.requestSeek('editLog', { edit });
  if (!response) return false;
  storeLog(response.log);
  recordUndoStep({ words: undoLabel, log: response.before }, mergeKey);
  return true;
}

/** Undo and redo run one after the other, however fast the user requests them. */
let queue: Promise<void> = Promise.resolve();

export function undo(): Promise<void> {
  queue = queue.then(undoNow);
  return queue;
}

export function redo(): Promise<void> {
  queue = queue.then(redoNow);
  return queue;
}

async function undoNow(): Promise<void> {
  const step = useHistory.getState().past.at(-1);
  if (!step) {
    notify('There is nothing to undo.');
    return;
  }
  await applyStep(step, (redoStep) => {
    noteUndone(redoStep);
    replaceNotices(`Undone: ${step.words}.`, { title: 'Redo', run: () => void redo() });
  });
}

async function redoNow(): Promise<void> {
  const step = useHistory.getState().future.at(-1);
  if (!step) {
    notify('There is nothing to redo.');
    return;
  }
  await applyStep(step, (inverseStep) => {
    noteRedone(inverseStep);
    replaceNotices(`Redone: ${step.words}.`);
  });
}

/** Replaces older notices: an undo action that they offer would no longer be correct. */
function replaceNotices(text: string, action?: Notice['action']): void {
  dismissMinorNotices();
  notify(text, 'calm', action);
}

/** Applies an undo or redo step. If that succeeds, `onApplied` gets the inverse step. */
async function applyStep(
  { words, log, place, page }: UndoStep,
  onApplied: (inverseStep: UndoStep) => void,
): Promise<void> {
  const currentPoint = controller.resumePoint();
  if (!currentPoint) return;
  if (!place) {
    const response = await controller.requestSeek('setLog', { log });
    if (!response) return;
    storeLog(response.log);
    onApplied({ words, log: response.before });
    return;
  }
  const currentPage = page?.retake();
  const arrived = (): void => {
    onApplied({ words, log: currentPoint.spec.log, place: currentPoint, page: currentPage });
  };
  if (place.labId !== currentPoint.labId) {
    beginNavigation({ place, arrived });
    navigate(`/${place.labId}`);
  } else if (await controller.open({ spec: place.spec, at: place.position, playing: false })) {
    if (currentPoint.trial?.beside) controller.closeRun(currentPoint.trial.beside.run);
    await restoreContext(place);
    await page?.restore();
    arrived();
  }
}
