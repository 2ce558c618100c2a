/** Edits the input log of the run on screen, and carries out undo and redo. `history.ts` holds their stacks. */
import { navigate } from 'wouter/use-hash-location';
import type { LogEdit } from '../../../protocol/messages';
import { controller } from './controller';
import { takeUp } from './experiments';
import { noteRedone, noteUndone, remember, setOff, useHistory, type UndoStep } from './history';
import { ABOUT_STORAGE, notify, useLab, type Notice } from './store';

/** Edits that do not change the run itself. */
const WORDS_ONLY: ReadonlySet<LogEdit['kind']> = new Set<LogEdit['kind']>(['rename', 'bookmark', 'unmark']);

/**
 * Changes the input log. Everything after the change is simulated again, and the playhead stays where it is.
 * @param words a short label for the change
 * @param join see `recordUndoStep`
 * @returns whether the change was possible
 */
export async function changeLog(words: string, edit: LogEdit, join = ''): Promise<boolean> {
  const answer = WORDS_ONLY.has(edit.kind)
    ? await controller.ask('editLog', { edit })
    : await controller.travel('editLog', { edit });
  if (!answer) return false;
  useLab.setState({ log: answer.log });
  remember({ words, log: answer.before }, join);
  return true;
}

/** Undo and redo run one after the other, however fast the user requests them. */
let turn: Promise<void> = Promise.resolve();

export function undo(): Promise<void> {
  turn = turn.then(undoNow);
  return turn;
}

export function redo(): Promise<void> {
  turn = turn.then(redoNow);
  return turn;
}

async function undoNow(): Promise<void> {
  const step = useHistory.getState().past.at(-1);
  if (!step) {
    notify('There is nothing to undo.');
    return;
  }
  await take(step, (again) => {
    noteUndone(again);
    tell(`Undone: ${step.words}.`, { title: 'Redo', run: () => void redo() });
  });
}

async function redoNow(): Promise<void> {
  const step = useHistory.getState().future.at(-1);
  if (!step) {
    notify('There is nothing to redo.');
    return;
  }
  await take(step, (back) => {
    noteRedone(back);
    tell(`Redone: ${step.words}.`);
  });
}

/** Replaces older notices: an undo action that they offer would no longer be correct. */
function tell(text: string, action?: Notice['action']): void {
  useLab.setState(({ notices }) => ({
    notices: notices.filter(({ tone, about }) => tone === 'bad' || about === ABOUT_STORAGE),
  }));
  notify(text, 'calm', action);
}

/** Applies an undo or redo step. If that succeeds, `onApplied` gets the inverse step. */
async function take({ words, log, place }: UndoStep, taken: (back: UndoStep) => void): Promise<void> {
  const here = controller.place();
  if (!here) return;
  if (!place) {
    const answer = await controller.travel('setLog', { log });
    if (!answer) return;
    useLab.setState({ log: answer.log });
    taken({ words, log: answer.before });
    return;
  }
  const arrived = (): void => {
    taken({ words, log: here.spec.log, place: here });
  };
  if (place.labId !== here.labId) {
    setOff({ place, arrived });
    navigate(`/${place.labId}`);
  } else if (await controller.open({ spec: place.spec, at: place.position, playing: false })) {
    if (here.trial?.beside) controller.closeBeside(here.trial.beside.run);
    await takeUp(place);
    arrived();
  }
}
