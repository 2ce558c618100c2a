/** Keeps the open guide and the stored progress in step: it saves each answer, and adds those of other tabs and backups. */
import type { Guide } from '../../../scenario/formats/guides/guide';
import type { OwnGuide } from '../../../scenario/formats/guides/guide-file';
import { markOf, workCode } from '../../../scenario/formats/results/guide-result';
import { displayModeOf } from '../../state/address';
import { useGuide, type GuideState } from '../../state/guide';
import { updateEntry } from '../../state/history-entry';
import { fieldsOf } from '../../state/storage/storage';
import { fillInAnswers, judgeAnswers, takeBetterAnswers } from './add-work';
import { loadProgressVersions, saveProgressVersion, watchProgress } from './walks';

interface Autosave {
  own?: OwnGuide;
  /** The stored versions that the open guide includes, and that its next save replaces. */
  includedIds: Set<string>;
}

const autosaves = new WeakMap<Guide, Autosave>();

/** Presentation mode and embeds always begin at the first slide, without answers. */
function isNormalDisplayMode(): boolean {
  return displayModeOf(location.hash).length === 0;
}

/** Where a guide opens. Any guide resumes after a reload, and a user-made one also on a later visit. */
export function resumePosition(guide: Guide, own?: OwnGuide): { index: number; isReload: boolean } {
  if (!isNormalDisplayMode()) return { index: 0, isReload: false };
  const { guide: mark, guideSlide } = fieldsOf(history.state);
  if (mark === markOf(own ?? guide) && typeof guideSlide === 'number')
    return { index: guideSlide, isReload: true };
  const last = own && loadProgressVersions(guide, own).at(0);
  return { index: last?.index ?? 0, isReload: false };
}

/** Adds the stored answers to the open guide, and saves every change until it is closed. */
export function startAutosave(guide: Guide, own?: OwnGuide): Promise<void> {
  autosaves.set(guide, { own, includedIds: new Set() });
  return resumeAutosave(guide);
}

/** Goes on saving a guide that was put aside and is open again, if it was saved before. */
export async function resumeAutosave(guide: Guide): Promise<void> {
  const autosave = autosaves.get(guide);
  if (!autosave || useGuide.getState().guide !== guide) return;
  const stopWatching = watchProgress(() => void addStoredAnswers(guide, autosave));
  const progressOf = (state: GuideState): string =>
    JSON.stringify([state.index, workCode(guide, state), state.tries, state.acts]);
  const unsubscribe = useGuide.subscribe((state, before) => {
    if (state.guide !== guide) {
      unsubscribe();
      stopWatching();
    } else if (isNormalDisplayMode() && progressOf(state) !== progressOf(before)) {
      const mark = markOf(autosave.own ?? guide);
      autosave.includedIds = new Set([saveProgressVersion(guide, mark, state, autosave.includedIds)]);
      // `history.state` survives a reload but not a new visit, which tells the two apart.
      updateEntry({ guide: mark, guideSlide: state.index });
    }
  });
  await addStoredAnswers(guide, autosave);
}

async function addStoredAnswers(guide: Guide, autosave: Autosave): Promise<void> {
  if (!isNormalDisplayMode()) return;
  const versions = loadProgressVersions(guide, autosave.own).filter(
    ({ id }) => !autosave.includedIds.has(id),
  );
  for (const { work } of versions) fillInAnswers(work);
  for (const { id, work } of versions) {
    const verdicts = await judgeAnswers(guide, work);
    if (!verdicts) return;
    // Until it is judged, a version may hold the only attempt that meets a goal.
    autosave.includedIds.add(id);
    fillInAnswers(work);
    takeBetterAnswers(work, verdicts);
  }
}
