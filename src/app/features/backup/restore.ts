/** Restores a backup into this browser atomically: either all of it is stored, or none. */
import type { Checked } from '../../../patterns/reading/checked';
import { counted } from '../../../scenario/wording';
import { openNewest, useOwnSystem } from '../../state/own-system';
import { mergedProgress } from '../progress/file';
import { notify } from '../../state/run/store';
import { leftName } from '../share/left';
import { addAll, allShelved, unshelve } from '../share/shelf';
import { fieldsOf, writeAll, storageFailureOf, type StorageFailure } from '../../state/storage/storage';
import { kindOf } from './entries';
import { MOST_BYTES, MOST_MB, readBackup, type Backup } from './file';
import { requestPersistence } from '../../state/storage/persistence';
import { Plan } from './plan';
import { newRuns } from './runs';
import { ABOUT, listOfThings, type Item } from './words';

interface Restored {
  items: Item[];
  /** The number of entries of which the browser has a different version. */
  doubles: number;
}

function planFor({ stored, progress, savedAtMs }: Backup): Restored & { texts: Map<string, string> } {
  const plan = new Plan(savedAtMs);
  const items: Item[] = [];
  let doubles = 0;
  // Systems come first, so that a design is not copied again when the file has its copy.
  const isSystem = (name: string): number => Number(kindOf(name)?.thing === 'system');
  for (const name of Object.keys(stored)
    .sort()
    .sort((a, b) => isSystem(b) - isSystem(a))) {
    const [kind, before] = [kindOf(name), plan.changes];
    if (kind?.merge(plan, name, fieldsOf(stored[name]))) doubles++;
    if (kind && plan.changes > before) items.push([kind.thing, name]);
  }
  const before = plan.changes;
  for (const [name, fields] of mergedProgress(progress)) plan.write(name, fields);
  if (plan.changes > before) items.push(['progress', '']);
  return { items, doubles, texts: plan.texts() };
}

function refused(why: StorageFailure): Checked<never> {
  const problem =
    why === 'full'
      ? 'the browser’s storage has no room for it, so delete some systems or use another browser.'
      : 'this browser does not allow the page to store data, so allow it or use another browser.';
  return { ok: false, problem };
}

/** Writes to the database first, so that no `await` lies between planning the `localStorage` writes and making them. */
async function restore(backup: Backup): Promise<Checked<Restored>> {
  const shelved = await allShelved().catch(() => null);
  const runs = newRuns(backup.runs, shelved ?? []);
  try {
    if (shelved) await addAll(runs);
  } catch (error) {
    return refused(storageFailureOf(error));
  }
  const { items, doubles, texts } = planFor(backup);
  if (!shelved) for (const run of runs) texts.set(leftName(run), run.text);
  const refusal = writeAll(texts);
  if (refusal === null)
    return {
      ok: true,
      value: { items: [...items, ...runs.map(({ id }): Item => ['kept run', id])], doubles },
    };
  if (shelved) await Promise.all(runs.map(({ id }) => unshelve(id)));
  return refused(refusal);
}

async function read(file: File): Promise<Checked<Backup>> {
  if (file.size <= MOST_BYTES) return readBackup(new Uint8Array(await file.arrayBuffer()));
  return { ok: false, problem: `it is larger than ${MOST_MB} MB, and the page saves no such backup.` };
}

/** Opens the newest system if the builder is empty, which would otherwise look as if nothing had been restored. */
function fillBuilder(): void {
  const { stamp, scenario } = useOwnSystem.getState().system;
  if (location.hash === '#/build' && stamp === undefined && scenario.nodes.length === 0) openNewest();
}

async function restoreAndTell(file: File): Promise<void> {
  const backup = await read(file);
  const restored = backup.ok ? await restore(backup.value) : backup;
  if (!restored.ok) {
    notify(`${file.name} was not opened: ${restored.problem}`, 'bad', undefined, ABOUT);
    return;
  }
  const { items, doubles } = restored.value;
  const both =
    doubles > 0
      ? `; your own version of ${counted(doubles, 'item')} stays, and the file’s is offered beside it`
      : '';
  const says =
    items.length > 0
      ? `Brought back ${listOfThings(items)}${both}.`
      : `This browser already has all that is in ${file.name}.`;
  if (items.some(([thing]) => thing === 'system')) fillBuilder();
  if (items.length > 0) requestPersistence();
  notify(says, 'calm', undefined, ABOUT);
}

let last: Promise<unknown> = Promise.resolve();

/** Restores a backup and notifies the user of the result. Restores are queued, so that no run is added twice. */
export function restoreBackup(file: File): Promise<void> {
  const done = last.then(() => restoreAndTell(file));
  last = done.catch(() => undefined);
  return done;
}
