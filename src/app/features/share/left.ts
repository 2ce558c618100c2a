/**
 * Stores drafts (autosaved runs) in `localStorage` when the user leaves the page, because an IndexedDB write often does
 * not finish then. The next visit moves them to IndexedDB. Where that is unavailable, they stay here.
 */
import { writeText, keysWithPrefix, readText, type StorageFailure } from '../../state/storage/storage';
import type { StoredDraft } from '../../state/storage/drafts';

/** The lab's primary key, without a draft id. Early versions of the app use only this key. */
const primaryKey = (lab: string): string => `faultline.draft.${lab}`;

/** The key for a draft when another draft occupies the primary key. */
export const localDraftKey = ({ lab, id }: StoredDraft): string => `${primaryKey(lab)}.${id}`;

/** The draft that this tab last wrote to each primary key. Any other value there must not be overwritten. */
const lastWritten = new Map<string, StoredDraft>();

/**
 * Stores a draft.
 * @returns the reason why it could not be stored, or null
 */
export function writeLocalDraft(draft: StoredDraft): StorageFailure | null {
  const { id, lab, text } = draft;
  const name = primaryKey(lab);
  const [existing, last] = [readText(name), lastWritten.get(lab)];
  if (existing !== null && !(last?.id === id && last.text === existing))
    return writeText(localDraftKey(draft), text);
  const failure = writeText(name, text);
  if (failure === null) lastWritten.set(lab, draft);
  return failure;
}

/** The keys and texts of a lab's drafts in `localStorage`. */
export function localDrafts(lab: string): { name: string; text: string }[] {
  const labKey = primaryKey(lab);
  return keysWithPrefix(labKey)
    .filter((name) => name === labKey || name.startsWith(`${labKey}.`))
    .flatMap((name) => {
      const text = readText(name);
      return text === null ? [] : [{ name, text }];
    });
}

/** The drafts of all labs in `localStorage`. */
export function allLocalDrafts(): { lab: string; text: string }[] {
  return keysWithPrefix(primaryKey('')).map((name) => ({
    lab: name.split('.')[2] ?? '',
    text: readText(name) ?? '',
  }));
}
