/** The hook that loads and opens a lab when its page mounts, and closes it on unmount. */
import { useEffect, useState } from 'react';
import { loadLesson } from '../../../labs/lessons';
import { loadLab } from '../../../labs/index';
import { followLesson } from '../lesson/follow';
import { beforeReload } from '../../state/loading/reload';
import { followProgress } from '../progress/follow';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { loadWithRetry } from '../../state/run/load-with-retry';
import { displayModeOf, withDisplayMode } from '../../state/address';
import { isGuideLeading, useGuide } from '../../state/guide';
import { useOnStage } from '../../state/stage';
import { hasDrafts, keepDrafts } from './keep';
import { codeOf, linkOf } from './link';
import { enterLab, followAddress, namesGuide, type Entry } from './open';
import { openPart } from './parts';
import { useShare } from '../../state/share';
import { momentAt } from './take';
import { isInLab } from './title';

/**
 * Opens a lab at the moment in the URL, follows later changes of the URL, and autosaves the lab's runs.
 * @param autosaves false in an embedded iframe, whose runs are not the visitor's own work
 * @param loadOwn loads the lab of a user-built system
 * @returns the reason why the lab could not be loaded, or null
 */
export function useArrival(labId: string, keepsRuns: boolean, loadOwn?: () => Promise<Entry>): string | null {
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    useShare.setState({ openPart });
    let ended = false;
    const alive = (): boolean => !ended;
    let endDrafts = (): void => undefined;
    const follow = (): void => void followAddress();
    const load = async () => {
      const loading = loadOwn?.() ?? loadLab(labId)?.then((lab): Entry => ({ lab }));
      if (loading) controller.prepare();
      const reading = codeOf(location.hash, labId) !== null && import('./read-link');
      return Promise.all([loading, loadLesson(labId), reading]);
    };
    loadWithRetry('The lab', load, alive)
      .then(async ([entry, lesson]) => {
        if (!alive() || !entry) return;
        await enterLab(labId, entry.lab, alive, lesson, entry);
        if (!alive()) return;
        if (keepsRuns) {
          endDrafts = keepDrafts();
          void offerKept(labId);
        }
        window.addEventListener('hashchange', follow);
        useShare.setState({ hasArrived: true, awaitsGuide: false });
        entry.onOpen?.();
      })
      .catch((error: unknown) => {
        setProblem(`The lab could not be loaded: ${error instanceof Error ? error.message : String(error)}`);
      });
    return () => {
      ended = true;
      endDrafts();
      window.removeEventListener('hashchange', follow);
      useShare.setState({ hasArrived: false });
      controller.leave();
    };
  }, [labId, keepsRuns, loadOwn]);
  useEffect(() => beforeReload(linkAddress), []);
  useEffect(followLesson, []);
  useEffect(() => {
    if (keepsRuns && isInLab({ labId }))
      return followProgress(labId, displayModeOf(location.hash).length === 0);
  }, [labId, keepsRuns]);
  useForgottenArrival();
  return problem;
}

/**
 * Offers to restore an autosaved run, if any. A load failure is ignored: the run is still in the list of saved runs.
 */
async function offerKept(lab: string): Promise<void> {
  const code = (await hasDrafts(lab)) ? await import('./kept').catch(() => null) : null;
  await code?.offerRun(lab);
}

/** Replaces the URL with a link to the current moment. The display mode, such as stage or embed, is preserved. */
async function linkAddress(): Promise<void> {
  const place = controller.resumePoint();
  const moment = place && momentAt(place, null);
  // A guide's URL already restores its current slide.
  if (!moment || (isGuideLeading(useGuide.getState()) && namesGuide(moment.lab))) return;
  const others = displayModeOf(location.hash).filter((word) => word !== 'stage');
  const form = useOnStage.getState().isOn ? ['stage'] : others;
  history.replaceState(null, '', withDisplayMode(await linkOf(moment, location.href), form));
}

/** The notice about the opened moment disappears when the run continues. */
function useForgottenArrival(): void {
  const running = useLab((state) => state.life === 'running');
  useEffect(() => {
    if (running) useShare.setState({ arrival: null });
  }, [running]);
}
