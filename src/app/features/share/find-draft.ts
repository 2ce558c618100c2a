/** Validates a run and finds its earlier drafts (autosaved copies). Loaded only when there is a run to save. */
import { workFingerprint, type StoredDraft } from '../../state/storage/drafts';
import { parseStoredDraft, readDraft } from '../../state/storage/read-draft';
import { removeText } from '../../state/storage/storage';
import { localDrafts } from './left';
import { storedDrafts } from './shelf';

export { checkMoment } from '../../../scenario/formats/links/moment';

/** The lab's draft in IndexedDB that has this fingerprint. */
export async function findDraftByFingerprint(
  fingerprint: string,
  lab: string,
): Promise<StoredDraft | undefined> {
  return (await storedDrafts(lab)).find((stored) => {
    const draft = readDraft(stored);
    return draft.ok && workFingerprint(draft.value.moment) === fingerprint;
  });
}

/** Removes the copies of a draft from `localStorage`, except those that are newer than the given one. */
export function removeLocalCopies({ id, lab, savedAtMs, text }: StoredDraft): void {
  for (const local of localDrafts(lab)) {
    const { kept: stored } = parseStoredDraft(local.text, lab, 0);
    // An invalid text has no id, so the whole text is compared.
    if (local.text === text || (stored.id === id && stored.savedAtMs <= savedAtMs)) removeText(local.name);
  }
}
