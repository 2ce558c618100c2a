/** Restores the valid parts of a backup atomically: either all of them are stored, or none. */
import type { Checked } from '../../../patterns/reading/checked';
import { counted } from '../../../scenario/text/wording';
import { openNewest, useOwnSystem } from '../../state/own-system';
import { mergedProgress } from '../progress/file';
import { notify } from '../../state/run/store';
import { localDraftKey } from '../share/left';
import { putAllDrafts, allStoredDrafts, deleteDraft } from '../share/shelf';
import { fieldsOf, writeAll, storageFailureOf, type StorageFailure } from '../../state/storage/storage';
import { leaveOutInvalidSystems } from './check-systems';
import { entryKindOf } from './entries';
import { MAX_BACKUP_BYTES, MAX_BACKUP_MB, readBackup, type Backup } from './file';
import { requestPersistence } from '../../state/storage/persistence';
import { HAS_RUNS_KEY } from '../../state/storage/has-work';
import { RestorePlan } from './plan';
import { newRuns } from './runs';
import { NOTICE_TOPIC, describeItems, type BackupItem } from './describe-items';

interface RestoreResult {
  items: BackupItem[];
  /** The number of entries of which the browser has a different version. */
  conflicts: number;
}

function planFor({ stored, progress, savedAtMs }: Backup): RestoreResult & { texts: Map<string, string> } {
  const plan = new RestorePlan(savedAtMs, stored);
  const items: BackupItem[] = [];
  let conflicts = 0;
  // Systems come first, so that a design is not copied again when the file has its copy.
  const isSystem = (name: string): number => Number(entryKindOf(name)?.category === 'system');
  for (const name of Object.keys(stored)
    .sort()
    .sort((a, b) => isSystem(b) - isSystem(a))) {
    const [kind, changesBefore] = [entryKindOf(name), plan.changeCount];
    if (kind?.merge(plan, name, fieldsOf(stored[name]))) conflicts++;
    if (kind && plan.changeCount > changesBefore) items.push([kind.category, name]);
  }
  const changesBefore = plan.changeCount;
  for (const [name, fields] of mergedProgress(progress)) plan.write(name, fields);
  if (plan.changeCount > changesBefore) items.push(['progress', '']);
  return { items, conflicts, texts: plan.serialize() };
}

function storageError(why: StorageFailure): Checked<never> {
  const problem =
    why === 'full'
      ? 'the browser’s storage has no room for it, so delete some systems or use another browser.'
      : 'this browser does not allow the page to store data, so allow it or use another browser.';
  return { ok: false, problem };
}

/** Writes to the database first, so that no `await` lies between planning the `localStorage` writes and making them. */
async function restore(backup: Backup): Promise<Checked<RestoreResult>> {
  const databaseRuns = await allStoredDrafts().catch(() => null);
  const runs = newRuns(backup.runs, databaseRuns ?? []);
  try {
    if (databaseRuns) await putAllDrafts(runs);
  } catch (error) {
    return storageError(storageFailureOf(error));
  }
  const { items, conflicts, texts } = planFor(backup);
  if (!databaseRuns) for (const run of runs) texts.set(localDraftKey(run), run.text);
  if (runs.some(({ changed }) => changed === 1)) texts.set(HAS_RUNS_KEY, '1');
  const failure = writeAll(texts);
  if (failure === null)
    return {
      ok: true,
      value: { items: [...items, ...runs.map(({ id }): BackupItem => ['recent run', id])], conflicts },
    };
  if (databaseRuns) await Promise.allSettled(runs.map(({ id }) => deleteDraft(id)));
  return storageError(failure);
}

async function restoreFile(file: File): Promise<Checked<RestoreResult & { notes: string[] }>> {
  if (file.size > MAX_BACKUP_BYTES)
    return {
      ok: false,
      problem: `it is larger than ${MAX_BACKUP_MB} MB, and the page saves no such backup.`,
    };
  const read = readBackup(new Uint8Array(await file.arrayBuffer()));
  if (!read.ok) return read;
  const { rest, notes } = await leaveOutInvalidSystems(read.value.backup);
  const restored = await restore(rest);
  return restored.ok
    ? { ok: true, value: { ...restored.value, notes: [...read.value.notes, ...notes] } }
    : restored;
}

/** Opens the newest system if the builder is empty, which would otherwise look as if nothing had been restored. */
function openRestoredSystem(): void {
  const { stamp, scenario } = useOwnSystem.getState().system;
  if (location.hash === '#/build' && stamp === undefined && scenario.nodes.length === 0) openNewest();
}

async function restoreAndNotify(file: File): Promise<void> {
  const restored = await restoreFile(file);
  if (!restored.ok) {
    notify(`${file.name} was not opened: ${restored.problem}`, 'bad', undefined, NOTICE_TOPIC);
    return;
  }
  const { items, conflicts, notes } = restored.value;
  const conflictNote =
    conflicts > 0
      ? `; your own version of ${counted(conflicts, 'item')} stays, and the file’s is offered beside it`
      : '';
  const says =
    items.length > 0
      ? `Restored ${describeItems(items)}${conflictNote}.`
      : `This browser already has all that is in ${file.name}.`;
  if (items.some(([category]) => category === 'system')) openRestoredSystem();
  if (items.length > 0) requestPersistence();
  if (notes.length === 0) notify(says, 'calm', undefined, NOTICE_TOPIC);
  else notify([...(items.length > 0 ? [says] : []), ...notes].join('\n'), 'bad', undefined, NOTICE_TOPIC);
}

let lastRestore: Promise<unknown> = Promise.resolve();

/** Restores a backup and notifies the user of the result. Restores are queued, so that no run is added twice. */
export function restoreBackup(file: File): Promise<void> {
  const done = lastRestore.then(() => restoreAndNotify(file));
  lastRestore = done.catch(() => undefined);
  return done;
}
