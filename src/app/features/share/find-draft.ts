/** Checks a run, and finds its earlier drafts. The page loads this code only when there is a run to store. */
import { workFingerprint, type StoredDraft } from '../../state/storage/drafts';
import { parseStoredDraft, readDraft } from '../../state/storage/read-draft';
import { removeText } from '../../state/storage/storage';
import { leftDrafts } from './left';
import { shelved } from './shelf';

export { checkMoment } from '../../../scenario/moment';

/** The draft of a lab with the same work. */
export async function draftWith(work: string, lab: string): Promise<StoredDraft | undefined> {
  return (await shelved(lab)).find((kept) => {
    const draft = readDraft(kept);
    return draft.ok && workFingerprint(draft.value.moment) === work;
  });
}

/** Removes the stored versions of a draft, up to the time of the given one. */
export function takeLeft({ id, lab, savedAtMs, text }: StoredDraft): void {
  for (const left of leftDrafts(lab)) {
    const { kept } = parseStoredDraft(left.text, lab, 0);
    // An invalid text has no id, so the whole text is compared.
    if (left.text === text || (kept.id === id && kept.savedAtMs <= savedAtMs)) removeText(left.name);
  }
}
