/**
 * Other versions of a draft. Neither another tab nor a backup replaces a draft, so a version that differs is stored
 * beside it, and the editor offers it.
 */
import { randomId } from './drafts';
import {
  keysWithPrefix,
  loadFields,
  removeText,
  saveFields,
  type Fields,
  type StorageFormat,
} from './storage';

const OTHER_VERSION_INFIX = '.other.';

export const otherVersionKeys = (draftKey: string): string[] =>
  keysWithPrefix(draftKey + OTHER_VERSION_INFIX).sort();

export const newVersionKey = (draftKey: string): string => draftKey + OTHER_VERSION_INFIX + randomId();

/**
 * Stores an edited draft. A different version that is stored in its place is set aside.
 * @param isSuperseded tells whether a stored version is the edited one, or the one that the edit began with
 * @returns whether a version was set aside
 */
export function saveVersion(
  draftKey: string,
  format: StorageFormat,
  edited: Fields,
  isSuperseded: (stored: Fields) => boolean,
): boolean {
  const stored = loadFields(draftKey, format);
  const hasConflict = Object.keys(stored).length > 0 && !isSuperseded(stored);
  if (hasConflict) {
    // Two tabs that edit in turns swap places, and leave no further versions.
    const formerKey = otherVersionKeys(draftKey).find((key) => isSuperseded(loadFields(key, format)));
    saveFields(formerKey ?? newVersionKey(draftKey), format, stored);
  }
  saveFields(draftKey, format, edited);
  return hasConflict;
}

/** Swaps a draft with another of its versions, so that neither is lost. */
export function swapVersions(draftKey: string, otherKey: string, format: StorageFormat): void {
  const current = loadFields(draftKey, format);
  saveFields(draftKey, format, loadFields(otherKey, format));
  if (Object.keys(current).length > 0) saveFields(otherKey, format, current);
  else removeText(otherKey);
}
