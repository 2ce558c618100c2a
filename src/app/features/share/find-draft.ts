/** Checks a run, and finds its earlier drafts. The page loads this code only when there is a run to store. */
import { workOf, type Kept } from '../../state/storage/drafts';
import { keptFrom, readDraft } from '../../state/storage/read-draft';
import { removeText } from '../../state/storage/storage';
import { leftDrafts } from './left';
import { shelved } from './shelf';

export { checkMoment } from '../../../scenario/moment';

/** The draft of a lab with the same work. */
export async function draftWith(work: string, lab: string): Promise<Kept | undefined> {
  return (await shelved(lab)).find((kept) => {
    const draft = readDraft(kept);
    return draft.ok && workOf(draft.value.moment) === work;
  });
}

/** Removes the stored versions of a draft, up to the time of the given one. */
export function takeLeft({ id, lab, savedAtMs, text }: Kept): void {
  for (const left of leftDrafts(lab)) {
    const { kept } = keptFrom(left.text, lab, 0);
    // An invalid text has no id, so the whole text is compared.
    if (left.text === text || (kept.id === id && kept.savedAtMs <= savedAtMs)) removeText(left.name);
  }
}
