/** Saves all of the user's stored work as one backup file. */
import { counted } from '../../../scenario/text/wording';
import { saveBlob } from '../../../ui/save-file';
import { currentProgress } from '../progress/file';
import { notify } from '../../state/run/store';
import { autosaveNow } from '../share/keep';
import { allStoredDrafts } from '../share/shelf';
import { hasBookmarks } from '../../state/storage/drafts';
import { useShare } from '../../state/share';
import {
  canReadStorage,
  keysWithPrefix,
  parseVersioned,
  readText,
  type Fields,
} from '../../state/storage/storage';
import { entryKindOf, exclusionReason } from './entries';
import {
  MAX_BACKUP_BYTES,
  BACKUP_VERSION,
  describePart,
  describeParts,
  validContent,
  type Backup,
  type BackupRun,
} from './file';
import { ENTRY_FORMAT } from './plan';
import { storedRuns } from './runs';
import { NOTICE_TOPIC, describeItems, type BackupItem } from './describe-items';

const NO_DATABASE_WARNING =
  'The browser’s database could not be read, so recent runs may be missing: reload the page, and save again.';
const NO_STORAGE_WARNING =
  'The browser’s storage could not be read, so the work of earlier visits may be missing: reload the page, and save again.';

const blobOf = (backup: Backup): Blob =>
  new Blob([`${JSON.stringify({ faultline: 'backup', version: BACKUP_VERSION, ...backup }, null, 2)}\n`], {
    type: 'application/json',
  });

/** A larger file could not be restored. Only runs can take that much space: old ones without a bookmark go first. */
function trimRuns(backup: Backup): Backup {
  let trimmed = backup;
  const rank = ({ moment }: BackupRun): number => Number(hasBookmarks(moment));
  while (trimmed.runs.length > 0 && blobOf(trimmed).size > MAX_BACKUP_BYTES) {
    const runs = trimmed.runs.toSorted((a, b) => rank(b) - rank(a));
    trimmed = { ...trimmed, runs: runs.slice(0, Math.floor(runs.length * 0.8)) };
  }
  return trimmed;
}

function storedEntries(): Fields {
  const names = keysWithPrefix('faultline.').filter((name) => exclusionReason(name) === undefined);
  return Object.fromEntries(
    names.sort().map((name) => {
      const read = parseVersioned(readText(name) ?? '', ENTRY_FORMAT);
      return [name, read.ok ? read.value : null];
    }),
  );
}

/** Includes the changes that could not be written because the storage is full or blocked. */
async function currentBackup(): Promise<{ backup: Backup; omissions: string[]; readWarning: string | null }> {
  if (useShare.getState().hasArrived) await autosaveNow();
  const databaseRuns = await allStoredDrafts().catch(() => null);
  const { runs, unreadable } = storedRuns(databaseRuns ?? []);
  const content = { stored: storedEntries(), progress: currentProgress() };
  const { backup: valid, damaged } = validContent(content);
  const backup = trimRuns({ ...valid, runs: [...runs.values()] });
  const omittedRuns = unreadable + runs.size - backup.runs.length;
  const omissions = [
    ...(damaged.length > 0
      ? [`Left out as unreadable: ${describeParts(damaged, (path) => describePart(content, path))}.`]
      : []),
    ...(omittedRuns > 0 ? [`Left out as unreadable or too large: ${counted(omittedRuns, 'run')}.`] : []),
  ];
  const databaseWarning = databaseRuns ? null : NO_DATABASE_WARNING;
  return { backup, omissions, readWarning: canReadStorage() ? databaseWarning : NO_STORAGE_WARNING };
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
  const { backup, omissions, readWarning } = await currentBackup();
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
  const warnings = readWarning === null ? omissions : [...omissions, readWarning];
  notify([says, ...warnings].join(' '), warnings.length > 0 ? 'warn' : 'calm', undefined, NOTICE_TOPIC);
}
