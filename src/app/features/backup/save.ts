/** Saves all of the user's stored work as one backup file. */
import { counted } from '../../../scenario/text/wording';
import { saveBlob } from '../../../ui/save-file';
import { currentProgress } from '../progress/file';
import { notify } from '../../state/run/store';
import { autosaveNow } from '../share/keep';
import { allStoredDrafts } from '../share/shelf';
import { useShare } from '../../state/share';
import {
  canReadStorage,
  keysWithPrefix,
  parseVersioned,
  readText,
  type Fields,
} from '../../state/storage/storage';
import { isValidEntry, entryKindOf, exclusionReason } from './entries';
import { MAX_BACKUP_BYTES, BACKUP_VERSION, type Backup } from './file';
import { ENTRY_FORMAT } from './plan';
import { storedRuns } from './runs';
import { NOTICE_TOPIC, describeItems, type BackupItem } from './describe-items';

const NO_DATABASE_WARNING =
  'The browser’s database could not be read, so recent runs may be missing: reload the page, and save again.';
const NO_STORAGE_WARNING =
  'The browser’s storage could not be read, so the work of earlier visits may be missing: reload the page, and save again.';

const blobOf = (backup: Backup): Blob =>
  new Blob([`${JSON.stringify(backup, null, 2)}\n`], { type: 'application/json' });

/** Includes the changes that could not be written because the storage is full or blocked. */
async function currentBackup(): Promise<{ backup: Backup; leftOut: number; readWarning: string | null }> {
  if (useShare.getState().hasArrived) await autosaveNow();
  const databaseRuns = await allStoredDrafts().catch(() => null);
  const { runs, unreadable } = storedRuns(databaseRuns ?? []);
  const names = keysWithPrefix('faultline.').filter((name) => exclusionReason(name) === undefined);
  const stored: Record<string, Fields> = {};
  for (const name of names.sort()) {
    const read = parseVersioned(readText(name) ?? '', ENTRY_FORMAT);
    if (read.ok && isValidEntry(name, read.value)) stored[name] = read.value;
  }
  const header = { faultline: 'backup', version: BACKUP_VERSION, savedAtMs: Date.now() } as const;
  const backup = { ...header, stored, progress: currentProgress(), runs: [...runs.values()] };
  // A larger file could not be restored. Only the runs from the database can take that much space.
  while (backup.runs.length > 0 && blobOf(backup).size > MAX_BACKUP_BYTES)
    backup.runs.length = Math.floor(backup.runs.length * 0.8);
  const databaseWarning = databaseRuns ? null : NO_DATABASE_WARNING;
  return {
    backup,
    leftOut: unreadable + runs.size - backup.runs.length + names.length - Object.keys(stored).length,
    readWarning: canReadStorage() ? databaseWarning : NO_STORAGE_WARNING,
  };
}

function itemsOf({ stored, runs, progress: { done, answers, marks, rounds } }: Backup): BackupItem[] {
  const hasProgress = [done, answers, marks, rounds].some((part) => Object.keys(part).length > 0);
  return [
    ...Object.keys(stored).map((name): BackupItem => [entryKindOf(name)?.category ?? 'progress', name]),
    ...runs.map((_, i): BackupItem => ['recent run', String(i)]),
    ...(hasProgress ? [['progress', ''] as const] : []),
  ];
}

export async function saveBackup(): Promise<void> {
  const { backup, leftOut, readWarning } = await currentBackup();
  const contents = describeItems(itemsOf(backup));
  const day = new Date(backup.savedAtMs - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
  const name = `faultline-${day}.backup.json`;
  // An empty backup could overwrite a good one from the same day, which has the same file name.
  if (contents !== '') saveBlob(blobOf(backup), name);
  const emptyMessage = readWarning === null ? 'This browser has no work to save yet.' : 'Nothing was saved.';
  const says =
    contents === ''
      ? emptyMessage
      : `Saved ${contents} in ${name}. Drop that file on the page to restore it.`;
  const warnings = [
    ...(leftOut > 0 ? [`Left out as unreadable or too large: ${counted(leftOut, 'item')}.`] : []),
    ...(readWarning === null ? [] : [readWarning]),
  ];
  notify([says, ...warnings].join(' '), warnings.length > 0 ? 'warn' : 'calm', undefined, NOTICE_TOPIC);
}
