/** The user's actions for backups of their stored work. The code behind them is loaded on demand. */
import type { MenuItem } from '../../../ui/menu';
import { loadAndRun } from '../../state/loading/on-demand';

const LOADING_LABEL = 'The code for backups';

export function saveAllWork(): void {
  void loadAndRun(
    LOADING_LABEL,
    () => import('./save'),
    (code) => code.saveBackup(),
    'Your work could not be saved.',
  );
}

export function loadBackup(file: File): Promise<void> {
  return loadAndRun(
    LOADING_LABEL,
    () => import('./restore'),
    (code) => code.restoreBackup(file),
    `${file.name} could not be opened.`,
  );
}

/** @param isPersistent the browser has granted persistent storage, so it will not evict the data */
export function backupMenuItem(isPersistent: boolean): MenuItem {
  const note = isPersistent ? undefined : 'This browser may delete your work.';
  return { id: 'backup', title: 'Save all work', note, run: saveAllWork };
}
