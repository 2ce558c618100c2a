/** Validates a run and finds its earlier drafts (autosaved copies). Loaded only when there is a run to save. */
import { workFingerprint, type StoredDraft } from '../../state/storage/drafts';
import { parseStoredDraft, readDraft } from '../../state/storage/read-draft';
import { removeText } from '../../state/storage/storage';
import { leftDrafts } from './left';
import { shelved } from './shelf';

export { checkMoment } from '../../../scenario/moment';

/** The lab's draft in IndexedDB that has this fingerprint. */
export async function draftWith(work: string, lab: string): Promise<StoredDraft | undefined> {
  return (await shelved(lab)).find((kept) => {
    const draft = readDraft(kept);
    return draft.ok && workFingerprint(draft.value.moment) === work;
  });
}

/** Removes the copies of a draft from `localStorage`, except those that are newer than the given one. */
export function takeLeft({ id, lab, savedAtMs, text }: StoredDraft): void {
  for (const left of leftDrafts(lab)) {
    const { kept } = parseStoredDraft(left.text, lab, 0);
    // An invalid text has no id, so the whole text is compared.
    if (left.text === text || (kept.id === id && kept.savedAtMs <= savedAtMs)) removeText(left.name);
  }
}
