/**
 * The IndexedDB store of drafts (autosaved runs), shared by all tabs. Every function rejects when the browser does not
 * allow IndexedDB.
 */
import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import { DRAFT_FORMAT, randomId, type StoredDraft } from '../../state/storage/drafts';

/** The maximum number of drafts per lab. */
const MOST = 30;

interface Shelf extends DBSchema {
  drafts: {
    key: string;
    value: StoredDraft;
    indexes: { lab: string; age: [version: number, lab: string, changed: number, savedAtMs: number] };
  };
}

let opening: Promise<IDBPDatabase<Shelf>> | null = null;

function shelf(): Promise<IDBPDatabase<Shelf>> {
  opening ??= open();
  return opening;
}

async function open(): Promise<IDBPDatabase<Shelf>> {
  const forget = (): void => {
    opening = null;
  };
  try {
    return await openDB<Shelf>('faultline', 1, {
      upgrade: (database) => {
        const drafts = database.createObjectStore('drafts', { keyPath: 'id' });
        drafts.createIndex('lab', 'lab');
        // This index contains only drafts that have all four fields.
        drafts.createIndex('age', ['version', 'lab', 'changed', 'savedAtMs']);
      },
      // A newer version of the app cannot upgrade the database until this tab closes its connection.
      blocking: (_before, _after, event) => {
        (event.target as IDBDatabase).close();
        forget();
      },
      terminated: forget,
    });
  } catch (error) {
    forget();
    throw error;
  }
}

/**
 * Stores a draft, and evicts the oldest drafts when there are too many.
 * @param known the timestamps with which this tab stored it before. If the stored one has a different timestamp,
 * another tab has continued the draft, and this one gets a new id
 * @returns its id
 */
export async function shelve(draft: StoredDraft, known: readonly number[]): Promise<string> {
  const change = (await shelf()).transaction('drafts', 'readwrite');
  const there = await change.store.get(draft.id);
  const isOwn = !there || [...known, draft.savedAtMs].includes(there.savedAtMs);
  const id = isOwn ? draft.id : randomId();
  await change.store.put({ ...draft, id, ...(isOwn && there?.changed === 1 ? { changed: 1 } : {}) });
  const all = IDBKeyRange.bound([DRAFT_FORMAT.version, draft.lab], [DRAFT_FORMAT.version, draft.lab, []]);
  const ids = await change.store.index('age').getAllKeys(all);
  await Promise.all(ids.slice(0, -MOST).map((old) => change.store.delete(old)));
  await change.done;
  return id;
}

/** All drafts of a lab. */
export async function shelved(lab: string): Promise<StoredDraft[]> {
  return (await shelf()).getAllFromIndex('drafts', 'lab', lab);
}

export async function allShelved(): Promise<StoredDraft[]> {
  return (await shelf()).getAll('drafts');
}

/** Stores the drafts atomically, and evicts none. */
export async function addAll(drafts: readonly StoredDraft[]): Promise<void> {
  const change = (await shelf()).transaction('drafts', 'readwrite');
  await Promise.all([...drafts.map((draft) => change.store.put(draft)), change.done]);
}

/** Records that the user declined to restore a draft. Storing the draft again clears the flag. */
export async function decline(id: string): Promise<void> {
  const change = (await shelf()).transaction('drafts', 'readwrite');
  const there = await change.store.get(id);
  if (there) await change.store.put({ ...there, declined: true });
  await change.done;
}

export async function unshelve(id: string): Promise<void> {
  await (await shelf()).delete('drafts', id);
}
