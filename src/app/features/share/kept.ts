/**
 * Lists, opens and deletes a lab's drafts (autosaved runs), and offers to restore the latest one. A draft that this
 * version cannot read can be downloaded as a file.
 */
import type { Checked } from '../../../patterns/reading/checked';
import { OWN_LAB } from '../../../scenario/system/types';
import { saveBlob } from '../../../ui/save-file';
import { useGuide } from '../../state/guide';
import { controller } from '../../state/run/controller';
import {
  canReadStorage,
  isUnstored,
  readText,
  removeText,
  reportStorageFailure,
} from '../../state/storage/storage';
import { workFingerprint, type Draft, type StoredDraft } from '../../state/storage/drafts';
import { isFromNewerVersion, parseStoredDraft, readDraft } from '../../state/storage/read-draft';
import { whenDraftsSaved } from './keep';
import { writeLocalDraft, localDrafts } from './left';
import { removeLocalCopies, findDraftByFingerprint } from './find-draft';
import { openMoment } from './open';
import { markDeclined, putDraft, storedDrafts, deleteDraft } from './shelf';
import { useShare } from '../../state/share';
import { momentAt } from './take';
import { describeDraft } from './words';

/** A stored draft with its content, if it can be read. */
export interface ListedDraft extends StoredDraft {
  draft: Checked<Draft>;
}

interface SavedRuns {
  /** The newest first. */
  runs: ListedDraft[];
  /** False if the database or `localStorage` could not be read, so that there may be more. */
  isComplete: boolean;
}

export async function readSavedRuns(lab: string): Promise<SavedRuns> {
  await whenDraftsSaved();
  const unmoved = await moveLocalDrafts(lab);
  const inDatabase = await storedDrafts(lab).catch(() => null);
  const runs = [...(inDatabase ?? []), ...unmoved]
    .sort((a, b) => b.savedAtMs - a.savedAtMs)
    .map((stored) => ({ ...stored, draft: readDraft(stored) }));
  return { runs, isComplete: inDatabase !== null && canReadStorage() };
}

/** The drafts of a lab that the browser lets the page read, the newest first. */
export async function listSavedRuns(lab: string): Promise<ListedDraft[]> {
  return (await readSavedRuns(lab)).runs;
}

/**
 * Moves drafts from `localStorage`, where they were written on leaving the page, to IndexedDB.
 * @returns the drafts that could not be moved
 */
async function moveLocalDrafts(lab: string): Promise<StoredDraft[]> {
  const unmoved: StoredDraft[] = [];
  for (const { name, text } of localDrafts(lab)) {
    const { kept: stored, known: knownSaveTimes } = parseStoredDraft(text, lab, Date.now());
    // Drafts written by a newer version of the app are left for that version.
    const moved = !isFromNewerVersion(text) && (await moveToDatabase(stored, knownSaveTimes));
    if (!moved) unmoved.push(stored);
    else if (readText(name) === text) removeText(name);
  }
  return unmoved;
}

/** Moves a draft to the database. It replaces a draft with the same content. */
async function moveToDatabase(stored: StoredDraft, knownSaveTimes: readonly number[]): Promise<boolean> {
  try {
    const draft = readDraft(stored);
    const duplicate = draft.ok
      ? await findDraftByFingerprint(workFingerprint(draft.value.moment), stored.lab)
      : undefined;
    await (duplicate
      ? putDraft({ ...stored, id: duplicate.id }, [duplicate.savedAtMs])
      : putDraft(stored, knownSaveTimes));
    return true;
  } catch {
    return false;
  }
}

/** Offers to restore the newest changed run, or otherwise the newest run, unless it is on screen or was declined. */
export async function offerRestore(lab: string): Promise<void> {
  // All user-built systems share one lab id, and differ in their revision.
  const isOfThisSystem = ({ moment }: Draft): boolean =>
    lab !== OWN_LAB || moment.revision === useShare.getState().home?.revision;
  const runs = (await listSavedRuns(lab)).filter(({ draft }) => draft.ok && isOfThisSystem(draft.value));
  const last = runs.find(({ changed }) => changed === 1) ?? runs[0];
  const resumePoint = controller.resumePoint();
  const current = resumePoint && momentAt(resumePoint, null);
  if (!last?.draft.ok || last.declined || current?.lab !== lab || useGuide.getState().guide) return;
  const { draft, ...stored } = last;
  if (workFingerprint(draft.value.moment) === workFingerprint(current)) return;
  useShare.setState({
    offer: { ...draft.value, kept: stored, line: describeDraft(draft.value, Date.now()) },
  });
}

/** Closes the offer. The run stays in the list of stored runs. */
export function declineRestore(): void {
  const { offer } = useShare.getState();
  useShare.setState({ offer: null });
  if (offer) void markDeclined(offer.kept.id).catch(() => undefined);
}

/** Opens a stored run. The current run is stored too. */
export async function openRun({ moment }: Draft): Promise<boolean> {
  const opened = await openMoment(moment, 'Your run');
  if (opened) useShare.setState({ offer: null });
  return opened;
}

/** Deletes a stored run. @returns whether it is known to be gone */
export async function deleteRun(stored: StoredDraft): Promise<boolean> {
  if (useShare.getState().offer?.kept.id === stored.id) useShare.setState({ offer: null });
  const wasNeverStored = localDrafts(stored.lab).some(
    ({ name, text }) => text === stored.text && isUnstored(name),
  );
  removeLocalCopies(stored);
  // A failure does no harm if the database did not have the run, which the list shows.
  await deleteDraft(stored.id).catch(() => undefined);
  const { runs, isComplete } = await readSavedRuns(stored.lab);
  return (isComplete || wasNeverStored) && !runs.some(({ text }) => text === stored.text);
}

/** Restores a run that has just been deleted. */
export async function restoreRun(stored: StoredDraft): Promise<void> {
  await putDraft(stored, []).catch(() => {
    reportStorageFailure(writeLocalDraft(stored));
  });
}

/** Downloads the stored text unchanged, for a version of the app that can read it. */
export function downloadDraft({ id, lab, text }: StoredDraft): void {
  saveBlob(new Blob([text], { type: 'application/json' }), `${lab}-${id}.draft.json`);
}
