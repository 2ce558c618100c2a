/**
 * Stores drafts (autosaved runs) in `localStorage` when the user leaves the page, because an IndexedDB write often does
 * not finish then. The next visit moves them to IndexedDB. Where that is unavailable, they stay here.
 */
import { writeText, keysWithPrefix, readText, type StorageFailure } from '../../state/storage/storage';
import type { StoredDraft } from '../../state/storage/drafts';

/** The lab's primary key, without a draft id. Early versions of the app use only this key. */
const nameOf = (lab: string): string => `faultline.draft.${lab}`;

/** The key for a draft when another draft occupies the primary key. */
export const leftName = ({ lab, id }: StoredDraft): string => `${nameOf(lab)}.${id}`;

/** The draft that this tab last wrote to each primary key. Any other value there must not be overwritten. */
const lastLeft = new Map<string, StoredDraft>();

/**
 * Stores a draft.
 * @returns the reason why it could not be stored, or null
 */
export function leaveDraft(kept: StoredDraft): StorageFailure | null {
  const { id, lab, text } = kept;
  const name = nameOf(lab);
  const [there, last] = [readText(name), lastLeft.get(lab)];
  if (there !== null && !(last?.id === id && last.text === there)) return writeText(leftName(kept), text);
  const refusal = writeText(name, text);
  if (refusal === null) lastLeft.set(lab, kept);
  return refusal;
}

/** The keys and texts of a lab's drafts in `localStorage`. */
export function leftDrafts(lab: string): { name: string; text: string }[] {
  const own = nameOf(lab);
  return keysWithPrefix(own)
    .filter((name) => name === own || name.startsWith(`${own}.`))
    .flatMap((name) => {
      const text = readText(name);
      return text === null ? [] : [{ name, text }];
    });
}

/** The drafts of all labs in `localStorage`. */
export function allLeft(): { lab: string; text: string }[] {
  return keysWithPrefix(nameOf('')).map((name) => ({
    lab: name.split('.')[2] ?? '',
    text: readText(name) ?? '',
  }));
}
