/** Opens the speaker's window, and finds it again after the stage has been reloaded. */
import { notify } from '../../state/run/store';
import { saveStageEntry, stageEntry } from '../../state/stage';
import { copyStyles } from './mirror';
import { listenToRemote } from './remote';

const TITLE = 'Speaker’s notes · Faultline';
const FEATURES = 'popup,width=1120,height=680';

export function openNotesWindow(): Window | null {
  const opened = window.open('', `faultline-notes-${Date.now()}`, FEATURES);
  if (!opened) notify('The browser blocked the window with the notes. Allow pop-ups for this page.', 'warn');
  return opened;
}

/** The window that was open before a reload. Pop-up blockers allow this, since it opens no new one. */
export function findNotesWindow(): Window | null {
  const { notes } = stageEntry();
  const found = typeof notes === 'string' ? window.open('', notes, FEATURES) : null;
  if (found?.document.title !== TITLE) {
    found?.close();
    return null;
  }
  found.document.body.replaceChildren();
  return found;
}

/** @returns a function that closes the window */
export function connectNotesWindow(notes: Window): () => void {
  const forget = (): void => {
    saveStageEntry({ notes: undefined });
  };
  // A page cannot tell whether it is being reloaded or closed.
  const showDisconnected = (): void => {
    const message = notes.document.createElement('h1');
    message.textContent = 'Waiting for the stage to reload. If you have closed it, close this window too.';
    message.style.padding = '24px';
    notes.document.body.replaceChildren(message);
  };
  copyStyles(notes.document);
  notes.document.title = TITLE;
  saveStageEntry({ notes: notes.name });
  const stopListening = listenToRemote(notes);
  notes.addEventListener('pagehide', forget);
  window.addEventListener('pagehide', showDisconnected);
  return () => {
    window.removeEventListener('pagehide', showDisconnected);
    notes.removeEventListener('pagehide', forget);
    stopListening();
    notes.close();
  };
}
