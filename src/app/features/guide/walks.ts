/**
 * Stores the user's progress in guides. Each entry of `walks` is one version of the answers to a guide, which its
 * fingerprint (`mark`) names. Two tabs, or a backup, leave several versions: only a run can tell which attempt has met a
 * goal, so they are merged when the guide is open.
 */
import type { Guide } from '../../../scenario/formats/guides/guide';
import type { OwnGuide } from '../../../scenario/formats/guides/guide-file';
import {
  checkResult,
  markOf,
  migrateResult,
  readWork,
  workCode,
  writeResult,
  type Work,
} from '../../../scenario/formats/results/guide-result';
import {
  fieldsOf,
  loadFields,
  saveFields,
  watchStorage,
  type Fields,
  type StorageFormat,
} from '../../state/storage/storage';

const STORAGE_KEY = 'faultline.guides';
const PROGRESS_FORMAT: StorageFormat = { subject: 'progress in guides', version: 1, migrations: {} };

export interface ProgressVersion {
  /** The same for equal answers to the same guide. */
  id: string;
  /** The slide at which the user has left the guide. */
  index: number;
  work: Work;
}

export const versionId = ({ mark, result }: Fields): string => JSON.stringify([mark, result]);

function loadStored(): { name: string; walks: Fields[] } {
  const { name, walks } = loadFields(STORAGE_KEY, PROGRESS_FORMAT);
  return {
    name: typeof name === 'string' ? name : '',
    walks: Array.isArray(walks) ? walks.map(fieldsOf) : [],
  };
}

/** The name that the user last entered for a result. */
export function loadUserName(): string {
  return loadStored().name;
}

export function saveUserName(name: string): void {
  saveFields(STORAGE_KEY, PROGRESS_FORMAT, { ...loadStored(), name });
}

/**
 * The stored versions of the answers to a guide, the newest first.
 * @param own a user-made guide, whose progress may be of an older engine revision
 */
export function loadProgressVersions(guide: Guide, own?: OwnGuide): ProgressVersion[] {
  const marks: unknown[] = [markOf(own ?? guide), ...(own?.stored ? [markOf(own.stored)] : [])];
  return loadStored().walks.flatMap((entry) => {
    const read = marks.includes(entry.mark) ? checkResult(entry.result) : null;
    const result = read?.ok && migrateResult(read.value, own ?? guide);
    const work = result ? readWork(guide, result.answers, result.tries, result.acts) : null;
    if (!work || !hasAnswers(work) || !Number.isInteger(entry.stop)) return [];
    return { id: versionId(entry), index: Number(entry.stop), work };
  });
}

export function hasAnswers({ guesses, done, tries, acts = [] }: Work): boolean {
  return [guesses, done, tries, acts].some((part) => Object.keys(part).length > 0);
}

/**
 * Stores a version of the answers, unless there are none.
 * @param replacedIds the versions that it includes. All others stay
 * @returns its id
 */
export function saveProgressVersion(
  guide: Guide,
  mark: string,
  state: Work & { index: number },
  replacedIds: ReadonlySet<string>,
): string {
  const { index, tries, acts } = state;
  const result = writeResult({ mark, name: '', atSec: 0, answers: workCode(guide, state), tries, acts });
  const saved = { mark, stop: index, result };
  const id = versionId(saved);
  const { name, walks } = loadStored();
  const others = walks.filter((entry) => versionId(entry) !== id && !replacedIds.has(versionId(entry)));
  const kept = hasAnswers(state) ? [saved, ...others] : others;
  if (JSON.stringify(kept) !== JSON.stringify(walks))
    saveFields(STORAGE_KEY, PROGRESS_FORMAT, { name, walks: kept });
  return id;
}

/** Calls back when another tab or a backup has stored progress. @returns a function that unsubscribes */
export const watchProgress = (onChange: () => void): (() => void) => watchStorage(STORAGE_KEY, onChange);
