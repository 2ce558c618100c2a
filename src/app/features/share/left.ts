/**
 * Stores drafts of runs when the user leaves the page. A database often does not finish writing then, so these drafts
 * are in `localStorage`. The next visit moves them to the database. Without a database they stay here.
 */
import { writeText, keysWithPrefix, readText, type StorageFailure } from '../../state/storage/storage';
import type { StoredDraft } from '../../state/storage/drafts';

/** The name of the lab alone is the key that the first pages use for their draft. */
const nameOf = (lab: string): string => `faultline.draft.${lab}`;

/** The name of a draft that is not the only one of its lab. */
export const leftName = ({ lab, id }: StoredDraft): string => `${nameOf(lab)}.${id}`;

/** The draft that this page has last stored for each lab. Every other text there is somebody else's, and stays. */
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

/** The names and texts of all such drafts of a lab. */
export function leftDrafts(lab: string): { name: string; text: string }[] {
  const own = nameOf(lab);
  return keysWithPrefix(own)
    .filter((name) => name === own || name.startsWith(`${own}.`))
    .flatMap((name) => {
      const text = readText(name);
      return text === null ? [] : [{ name, text }];
    });
}

/** Such drafts of all labs. */
export function allLeft(): { lab: string; text: string }[] {
  return keysWithPrefix(nameOf('')).map((name) => ({
    lab: name.split('.')[2] ?? '',
    text: readText(name) ?? '',
  }));
}
