/**
 * Lists, opens and deletes a lab's drafts (autosaved runs), and offers to restore the latest one. A draft that this
 * version cannot read can be downloaded as a file.
 */
import type { Checked } from '../../../patterns/reading/checked';
import { OWN_LAB } from '../../../scenario/types';
import { saveBlob } from '../../../ui/save-file';
import { useGuide } from '../../state/guide';
import { controller } from '../../state/run/controller';
import { readText, removeText } from '../../state/storage/storage';
import { workFingerprint, type Draft, type StoredDraft } from '../../state/storage/drafts';
import { isFromNewerVersion, parseStoredDraft, readDraft } from '../../state/storage/read-draft';
import { allKept } from './keep';
import { leaveDraft, leftDrafts } from './left';
import { takeLeft, draftWith } from './find-draft';
import { openMoment } from './open';
import { decline, shelve, shelved, unshelve } from './shelf';
import { useShare } from '../../state/share';
import { momentAt } from './take';
import { draftLine } from './words';

/** A stored draft with its content, if it can be read. */
export interface Listed extends StoredDraft {
  draft: Checked<Draft>;
}

/** All drafts of a lab, the newest first. */
export async function keptRuns(lab: string): Promise<Listed[]> {
  await allKept();
  const waiting = await shelveLeft(lab);
  const all = [...(await shelved(lab).catch(() => [])), ...waiting];
  return all.sort((a, b) => b.savedAtMs - a.savedAtMs).map((kept) => ({ ...kept, draft: readDraft(kept) }));
}

/**
 * Moves drafts from `localStorage`, where they were written on leaving the page, to IndexedDB.
 * @returns the drafts that could not be moved
 */
async function shelveLeft(lab: string): Promise<StoredDraft[]> {
  const staying: StoredDraft[] = [];
  for (const { name, text } of leftDrafts(lab)) {
    const { kept, known } = parseStoredDraft(text, lab, Date.now());
    // Drafts written by a newer version of the app are left for that version.
    const moved = !isFromNewerVersion(text) && (await moveToShelf(kept, known));
    if (!moved) staying.push(kept);
    else if (readText(name) === text) removeText(name);
  }
  return staying;
}

/** Moves a draft to the database. It replaces a draft with the same content. */
async function moveToShelf(kept: StoredDraft, known: readonly number[]): Promise<boolean> {
  try {
    const draft = readDraft(kept);
    const same = draft.ok ? await draftWith(workFingerprint(draft.value.moment), kept.lab) : undefined;
    await (same ? shelve({ ...kept, id: same.id }, [same.savedAtMs]) : shelve(kept, known));
    return true;
  } catch {
    return false;
  }
}

/** Offers to restore the newest changed run, or otherwise the newest run, unless it is on screen or was declined. */
export async function offerRun(lab: string): Promise<void> {
  // All user-built systems share one lab id, and differ in their revision.
  const isOfHere = ({ moment }: Draft): boolean =>
    lab !== OWN_LAB || moment.revision === useShare.getState().home?.revision;
  const runs = (await keptRuns(lab)).filter(({ draft }) => draft.ok && isOfHere(draft.value));
  const last = runs.find(({ changed }) => changed === 1) ?? runs[0];
  const place = controller.resumePoint();
  const here = place && momentAt(place, null);
  if (!last?.draft.ok || last.declined || here?.lab !== lab || useGuide.getState().guide) return;
  const { draft, ...kept } = last;
  if (workFingerprint(draft.value.moment) === workFingerprint(here)) return;
  useShare.setState({ offer: { ...draft.value, kept, line: draftLine(draft.value, Date.now()) } });
}

/** Closes the offer. The run stays in the list of stored runs. */
export function declineRun(): void {
  const { offer } = useShare.getState();
  useShare.setState({ offer: null });
  if (offer) void decline(offer.kept.id).catch(() => undefined);
}

/** Opens a stored run. The current run is stored too. */
export async function openRun({ moment }: Draft): Promise<boolean> {
  const opened = await openMoment(moment, 'Your run');
  if (opened) useShare.setState({ offer: null });
  return opened;
}

/** Deletes a stored run. */
export async function deleteRun(kept: StoredDraft): Promise<void> {
  if (useShare.getState().offer?.kept.id === kept.id) useShare.setState({ offer: null });
  takeLeft(kept);
  await unshelve(kept.id).catch(() => undefined);
}

/** Restores a run that has just been deleted. */
export async function restoreRun(kept: StoredDraft): Promise<void> {
  await shelve(kept, []).catch(() => leaveDraft(kept));
}

/** Downloads the stored text unchanged, for a version of the app that can read it. */
export function saveRun({ id, lab, text }: StoredDraft): void {
  saveBlob(new Blob([text], { type: 'application/json' }), `${lab}-${id}.draft.json`);
}
