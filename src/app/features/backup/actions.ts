/** The user's actions for backups of their stored work. The code behind them is loaded on demand. */
import type { MenuItem } from '../../../ui/menu';
import { loadAndRun } from '../../state/loading/on-demand';

const WHAT = 'The code for backups';

export function saveAllWork(): void {
  void loadAndRun(
    WHAT,
    () => import('./save'),
    (code) => code.saveBackup(),
    'Your work could not be saved.',
  );
}

export function loadBackup(file: File): Promise<void> {
  return loadAndRun(
    WHAT,
    () => import('./restore'),
    (code) => code.restoreBackup(file),
    `${file.name} could not be opened.`,
  );
}

/** @param isPersistent the browser has granted persistent storage, so it will not evict the data */
export function saveItem(isPromised: boolean): MenuItem {
  const note = isPromised ? undefined : 'This browser may delete your work.';
  return { id: 'backup', title: 'Save all work', note, run: saveAllWork };
}
