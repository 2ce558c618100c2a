/**
 * Stores drafts of runs when the user leaves the page. A database often does not finish writing then, so these drafts
 * are in `localStorage`. The next visit moves them to the database. Without a database they stay here.
 */
import { keepText, namesFrom, readText, removeText, type Refusal } from '../../state/storage/storage';
import { keptFrom, type Kept } from '../../state/storage/drafts';

/** The name of the lab alone is the key that the first pages use for their draft. */
const nameOf = (lab: string): string => `faultline.draft.${lab}`;

/** The name of a draft that is not the only one of its lab. */
export const leftName = ({ lab, id }: Kept): string => `${nameOf(lab)}.${id}`;

function idIn(name: string, lab: string): string | null {
  const text = readText(name);
  return text === null ? null : keptFrom(text, lab, 0).kept.id;
}

/**
 * Stores a draft.
 * @returns the reason why it could not be stored, or null
 */
export function leaveDraft(kept: Kept): Refusal | null {
  const { id, lab, text } = kept;
  const name = nameOf(lab);
  const there = idIn(name, lab);
  return keepText(there === null || there === id ? name : leftName(kept), text);
}

/** The names and texts of all such drafts of a lab. */
export function leftDrafts(lab: string): { name: string; text: string }[] {
  const own = nameOf(lab);
  return namesFrom(own)
    .filter((name) => name === own || name.startsWith(`${own}.`))
    .flatMap((name) => {
      const text = readText(name);
      return text === null ? [] : [{ name, text }];
    });
}

/** Such drafts of all labs. */
export function allLeft(): { lab: string; text: string }[] {
  return namesFrom(nameOf('')).map((name) => ({ lab: name.split('.')[2] ?? '', text: readText(name) ?? '' }));
}

/** Removes the stored versions of a draft, up to the time of the given one. */
export function takeLeft({ id, lab, savedAtMs, text }: Kept): void {
  for (const left of leftDrafts(lab)) {
    const { kept } = keptFrom(left.text, lab, 0);
    // An invalid text has no id, so the whole text is compared.
    if (left.text === text || (kept.id === id && kept.savedAtMs <= savedAtMs)) removeText(left.name);
  }
}
