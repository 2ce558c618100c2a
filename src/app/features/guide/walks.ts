/**
 * Stores the user's progress in recent guides, so that a reload loses no answer. Each entry of `walks` is the progress
 * in one guide, identified by the guide's fingerprint (`mark`).
 */
import type { Guide } from '../../../scenario/formats/guides/guide';
import {
  checkResult,
  markOf,
  migrateResult,
  readWork,
  workCode,
  writeResult,
  type Work,
} from '../../../scenario/formats/results/guide-result';
import { displayModeOf } from '../../state/address';
import {
  fieldsOf,
  watchStorage,
  loadFields,
  saveFields,
  type StorageFormat,
} from '../../state/storage/storage';
import type { OwnGuide } from '../../../scenario/formats/guides/guide-file';
import { useGuide } from '../../state/guide';

const STORAGE_KEY = 'faultline.guides';
const PROGRESS_FORMAT: StorageFormat = { subject: 'progress in guides', version: 1, migrations: {} };
const MAX_SAVED_GUIDES = 20;

function loadStored(): { name: string; walks: unknown[] } {
  const { name, walks } = loadFields(STORAGE_KEY, PROGRESS_FORMAT);
  return { name: typeof name === 'string' ? name : '', walks: Array.isArray(walks) ? walks : [] };
}

/** The name that the user last entered for a result. */
export function loadUserName(): string {
  return loadStored().name;
}

export function saveUserName(name: string): void {
  saveFields(STORAGE_KEY, PROGRESS_FORMAT, { ...loadStored(), name });
}

/** Presentation mode and embeds always begin at the first slide. */
function isNormalDisplayMode(): boolean {
  return displayModeOf(location.hash).length === 0;
}

/** @param own a user-made guide, whose progress may be of an older engine revision */
function loadGuideProgress(
  guide: Guide,
  fingerprint: string,
  own?: OwnGuide,
): { index: number; work: Work } | null {
  const marks: unknown[] = [fingerprint, ...(own?.stored ? [markOf(own.stored)] : [])];
  const { walks } = loadStored();
  const [stored] = marks.flatMap((mark) => walks.filter((entry) => fieldsOf(entry).mark === mark));
  const { stop: slideIndex, result } = fieldsOf(stored);
  const read = checkResult(result);
  const current = read.ok && migrateResult(read.value, own ?? guide);
  const work = current ? readWork(guide, current.answers, current.tries, current.acts) : null;
  return work && Number.isInteger(slideIndex) ? { index: Number(slideIndex), work } : null;
}

/** Where the user has left a guide. Any guide resumes after a reload, and a user-made one also on a later visit. */
export function progressToResume(
  guide: Guide,
  fingerprint: string,
  own?: OwnGuide,
): { index: number; work: Work; isReload: boolean } | null {
  const entry = loadGuideProgress(guide, fingerprint, own);
  if (!entry || !isNormalDisplayMode()) return null;
  const { work } = entry;
  const isReload = fieldsOf(history.state).guide === fingerprint;
  const hasWork = [work.guesses, work.done, work.tries].some((part) => Object.keys(part).length > 0);
  return isReload || (hasWork && guide.id === 'own') ? { ...entry, isReload } : null;
}

const autosaved = new WeakMap<Guide, string>();

/** Goes on saving a guide that was put aside and is open again, if it was saved before. */
export function resumeAutosave(guide: Guide): void {
  const fingerprint = autosaved.get(guide);
  if (fingerprint !== undefined) autosaveProgress(guide, fingerprint);
}

/** Saves every change of progress, until the guide is closed. */
export function autosaveProgress(guide: Guide, fingerprint: string): void {
  if (useGuide.getState().guide !== guide) return;
  autosaved.set(guide, fingerprint);
  // Merge the answers that a backup restores, or the next save would overwrite them. A restore's storage events are
  // dispatched by this page, so they are not `isTrusted`.
  const stopWatching = watchStorage(STORAGE_KEY, ({ isTrusted }) => {
    const work = isTrusted ? null : loadGuideProgress(guide, fingerprint)?.work;
    if (!work || !isNormalDisplayMode()) return;
    useGuide.setState(({ guesses, done, tries, acts = [] }) => ({
      guesses: { ...work.guesses, ...guesses },
      done: [...new Set([...done, ...work.done])],
      tries: { ...work.tries, ...tries },
      acts: [...new Set([...acts, ...(work.acts ?? [])])],
    }));
  });
  const unsubscribe = useGuide.subscribe((state, before) => {
    if (state.guide !== guide) for (const one of [unsubscribe, stopWatching]) one();
    if (state.guide !== guide || !isNormalDisplayMode()) return;
    if (
      (['index', 'guesses', 'done', 'tries', 'acts'] as const).every((part) => state[part] === before[part])
    )
      return;
    const result = writeResult({
      mark: fingerprint,
      name: '',
      atSec: 0,
      answers: workCode(guide, state),
      tries: state.tries,
      acts: state.acts,
    });
    const { name, walks } = loadStored();
    const others = walks.filter((entry) => fieldsOf(entry).mark !== fingerprint);
    saveFields(STORAGE_KEY, PROGRESS_FORMAT, {
      name,
      walks: [{ mark: fingerprint, stop: state.index, result }, ...others].slice(0, MAX_SAVED_GUIDES),
    });
    // `history.state` survives a reload but not a new visit, which tells the two apart.
    history.replaceState({ ...fieldsOf(history.state), guide: fingerprint }, '');
  });
}
