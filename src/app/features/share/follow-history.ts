/** Ties the run on screen to its history entry, so that a reload, Back and Forward return to it. */
import type { WrittenMoment } from '../../../scenario/formats/links/moment';
import { OWN_LAB } from '../../../scenario/system/types';
import { writeMoment } from '../../../scenario/formats/links/write-moment';
import { rangeForLink } from '../../charts/live/link-zoom';
import { pathOf } from '../../state/address';
import { useCause } from '../../state/cause';
import { useDialogs } from '../../state/dialogs';
import { isGuideLeading, useGuide } from '../../state/guide';
import { updateEntry } from '../../state/history-entry';
import { useLesson } from '../../state/lesson/store';
import { loadOrNotify } from '../../state/loading/on-demand';
import { controller } from '../../state/run/controller';
import { START_POSITION, useLab, type ResumePoint } from '../../state/run/store';
import { stageEntry } from '../../state/stage';
import { randomId } from '../../state/storage/drafts';
import { entryRunId, writeEntryText } from '../../state/storage/entry-runs';
import { followVariantInUrl } from '../variants/address';
import type { StoredEntryRun } from './entry-run';
import { handleUrlChange, urlNamesGuide } from './open';
import { momentAt } from './take';

/**
 * Stores the run whenever its entry is left, and follows moves between the entries of one lab.
 * @param openedId the id that the entry had when the lab was opened
 * @returns a function that stops it
 */
export function followHistory(labId: string, openedId: string | null): () => void {
  let id = openedId;
  /** False while the run on screen is still that of another entry. */
  let ownsRun = true;
  let isReturn = false;
  let hasGuideAddress = urlNamesGuide(labId);
  let returning = Promise.resolve();
  const save = (): void => {
    if (id !== null && ownsRun) writeEntryText(id, JSON.stringify(captureRun(hasGuideAddress)));
  };
  const returnTo = async (target: string | null): Promise<void> => {
    const code = await loadOrNotify(
      'Your run',
      () => import('./entry-run'),
      () => void returnTo(target),
    );
    if (!code || id !== target) return;
    await code.returnWithinLab(labId);
    ownsRun = id === target || ownsRun;
  };
  const noteAddress = (): void => {
    if (id === entryRunId()) hasGuideAddress = urlNamesGuide(labId);
  };
  const onNavigate = (event?: Event): void => {
    if (!`${pathOf(location.hash)}/`.startsWith(`/${labId}/`)) return;
    const target = entryRunId();
    if (target === null || target !== id) {
      save();
      isReturn = target !== null;
      ownsRun = !isReturn;
      id = target ?? claimEntry();
      noteAddress();
      // The page of user-built systems opens the entry's system, and with it the run.
      if (isReturn && labId !== OWN_LAB) returning = returning.then(() => returnTo(target));
    }
    if (event?.type === 'hashchange' && !isReturn) void handleUrlChange();
  };
  const onPageHide = (): void => {
    save();
    // The browser may keep the page alive, and show it again on Back.
    controller.pause();
  };
  onNavigate();
  const stopFollowingVariant = followVariantInUrl(labId);
  const listeners = new AbortController();
  const { signal } = listeners;
  // Between entries with the same address there is no `hashchange`, and the router's links send no `popstate`.
  window.addEventListener('popstate', onNavigate, { signal });
  window.addEventListener('hashchange', onNavigate, { signal });
  // The router sends this event, for example when a guide writes its address.
  window.addEventListener('replaceState', noteAddress, { signal });
  window.addEventListener('pagehide', onPageHide, { signal });
  document.addEventListener('visibilitychange', save, { signal });
  return () => {
    listeners.abort();
    stopFollowingVariant();
    // A run that ends within its entry, as when its system is edited, must not replace the next one.
    if (ownsRun && id === entryRunId()) updateEntry({ run: undefined });
    else save();
    id = null;
  };
}

function claimEntry(): string {
  const id = `${Date.now()}-${randomId()}`;
  writeEntryText(id, 'null');
  updateEntry({ run: id });
  return id;
}

/** Null where the address decides what opens: a guide and a talk restore their own slide. */
function captureRun(hasGuideAddress: boolean): StoredEntryRun {
  const point = controller.resumePoint();
  const moment = point && writtenMomentAt(point);
  const guide = useGuide.getState();
  if (!moment || stageEntry().position || (hasGuideAddress && isGuideLeading(guide))) return null;
  const { adaptive, step, trial, aside, baseline, overlay } = useLab.getState();
  return {
    moment: {
      ...moment,
      step: step ? { size: step.size, follows: step.follows } : undefined,
      chart: rangeForLink(moment.us),
    },
    adaptive,
    seenSteps: [...useLesson.getState().seen],
    hasGuide: hasGuideAddress && guide.guide !== null,
    isCauseOpen: useCause.getState().openIn === moment.lab,
    experiment: trial && { id: trial.experiment.id, verdict: trial.verdict },
    aside: aside && writtenMomentAt(aside),
    baseline: baseline && {
      moment: writtenMomentAt({ ...point, spec: baseline.spec, position: START_POSITION }),
      shared: baseline.shared,
    },
    comparedBranch: overlay?.branch ?? null,
    slide: { id: useDialogs.getState().slideId, isOpened: guide.openedSlide !== null },
  };
}

function writtenMomentAt(point: ResumePoint): WrittenMoment | null {
  const moment = momentAt(point, null);
  return moment && writeMoment(moment);
}
