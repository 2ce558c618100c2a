/**
 * The IndexedDB store of drafts (autosaved runs), shared by all tabs. Every function rejects when the browser does not
 * allow IndexedDB.
 */
import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import { DRAFT_FORMAT, isBookmarked, randomId, type StoredDraft } from '../../state/storage/drafts';

/** The number of a lab's newest drafts that are kept. An older one stays only if it has a bookmark. */
const MAX_DRAFTS_PER_LAB = 30;

interface DraftsSchema extends DBSchema {
  drafts: {
    key: string;
    value: StoredDraft;
    indexes: { lab: string; age: [version: number, lab: string, changed: number, savedAtMs: number] };
  };
}

let pendingConnection: Promise<IDBPDatabase<DraftsSchema>> | null = null;

function connection(): Promise<IDBPDatabase<DraftsSchema>> {
  pendingConnection ??= open();
  return pendingConnection;
}

async function open(): Promise<IDBPDatabase<DraftsSchema>> {
  const resetConnection = (): void => {
    pendingConnection = null;
  };
  try {
    return await openDB<DraftsSchema>('faultline', 1, {
      upgrade: (database) => {
        const drafts = database.createObjectStore('drafts', { keyPath: 'id' });
        drafts.createIndex('lab', 'lab');
        // This index contains only drafts that have all four fields.
        drafts.createIndex('age', ['version', 'lab', 'changed', 'savedAtMs']);
      },
      // A newer version of the app cannot upgrade the database until this tab closes its connection.
      blocking: (_before, _after, event) => {
        (event.target as IDBDatabase).close();
        resetConnection();
      },
      terminated: resetConnection,
    });
  } catch (error) {
    resetConnection();
    throw error;
  }
}

/**
 * Stores a draft, and evicts the oldest drafts when there are too many.
 * @param knownSaveTimes the timestamps with which this tab stored it before. If the stored one has a different timestamp,
 * another tab has continued the draft, and this one gets a new id
 * @returns its id
 */
export async function putDraft(draft: StoredDraft, knownSaveTimes: readonly number[]): Promise<string> {
  const transaction = (await connection()).transaction('drafts', 'readwrite');
  const existing = await transaction.store.get(draft.id);
  const isOwn = !existing || [...knownSaveTimes, draft.savedAtMs].includes(existing.savedAtMs);
  const id = isOwn ? draft.id : randomId();
  await transaction.store.put({ ...draft, id, ...(isOwn && existing?.changed === 1 ? { changed: 1 } : {}) });
  const labRange = IDBKeyRange.bound(
    [DRAFT_FORMAT.version, draft.lab],
    [DRAFT_FORMAT.version, draft.lab, []],
  );
  const ids = await transaction.store.index('age').getAllKeys(labRange);
  for (const oldId of ids.slice(0, -MAX_DRAFTS_PER_LAB)) {
    const old = await transaction.store.get(oldId);
    if (old && !isBookmarked(old)) await transaction.store.delete(oldId);
  }
  await transaction.done;
  return id;
}

/** All drafts of a lab. */
export async function storedDrafts(lab: string): Promise<StoredDraft[]> {
  return (await connection()).getAllFromIndex('drafts', 'lab', lab);
}

export async function allStoredDrafts(): Promise<StoredDraft[]> {
  return (await connection()).getAll('drafts');
}

/** Stores the drafts atomically, and evicts none. */
export async function putAllDrafts(drafts: readonly StoredDraft[]): Promise<void> {
  const transaction = (await connection()).transaction('drafts', 'readwrite');
  await Promise.all([...drafts.map((draft) => transaction.store.put(draft)), transaction.done]);
}

/** Records that the user declined to restore a draft. Storing the draft again clears the flag. */
export async function markDeclined(id: string): Promise<void> {
  const transaction = (await connection()).transaction('drafts', 'readwrite');
  const existing = await transaction.store.get(id);
  if (existing) await transaction.store.put({ ...existing, declined: true });
  await transaction.done;
}

export async function deleteDraft(id: string): Promise<void> {
  await (await connection()).delete('drafts', id);
}
