/**
 * Opens an exercise with the code that the URL selects: the code in a shared link, the saved draft, or the starter
 * code.
 */
import { endUsOf } from '../../../exercises/shared/fitting';
import type { Exercise } from '../../../exercises/shared/list';
import { programAsMade } from '../../../exercises/shared/moment';
import { UNTIL_US } from '../../../nodes/own-code/shared/rules';
import { CODE_LAB, type Program } from '../../../scenario/system/types';
import type { RenderIframe } from '../../features/film/film-spec';
import { closeTool, openTool, usePrefs } from '../../state/storage/prefs';
import { controller } from '../../state/run/controller';
import { notify, useLab } from '../../state/run/store';
import { displayModeOf, pathOf } from '../../state/address';
import { linkedCode } from '../../features/share/linked-code';
import { dismissBannerUnlessWarning, resetArrival } from '../../state/share';
import { WIDE_SCREEN } from '../../state/sheet';
import { focusTimeline } from '../../charts/slider/timeline-range';
import { loadCode, starterFor } from './drafts';
import { syncDraft } from './editing';
import { stopCheck } from './run-check';
import { BASELINE, useExercise } from '../../state/exercise';
import { watchForFailure, leaveRun, openRun } from './watching';

/** The code to open when the URL contains none. An embed never shows the visitor's draft. */
function initialCode(exercise: Exercise): Program {
  if (displayModeOf(location.hash)[0] !== 'embed') return loadCode(exercise.id) ?? starterFor(exercise);
  const videoFrame = window.frameElement?.hasAttribute('data-film')
    ? (window.frameElement as RenderIframe)
    : null;
  return videoFrame?.shot.lab.scenario.programs?.main ?? { language: 'js', source: exercise.starter };
}

async function openFromUrl(exercise: Exercise): Promise<void> {
  const { hash } = location;
  const decoded = await linkedCode(hash, exercise.id);
  if (hash !== location.hash || !pathOf(hash).startsWith(`/${CODE_LAB}${exercise.id}`)) return;
  const linked = decoded?.ok ? decoded.value : null;
  const program = linked
    ? programAsMade(exercise, linked.program, linked.moment?.revision ?? '')
    : initialCode(exercise);
  stopCheck();
  useExercise.setState(({ visit }) => ({
    exercise,
    program,
    linked,
    visit: visit + 1,
    check: null,
    tab: linked?.moment ? 'run' : 'code',
  }));
  const { seed, log } = linked?.moment ?? { ...BASELINE, log: null };
  const inputs = log?.branches.find(({ id }) => id === log.current)?.inputs ?? [];
  await openRun({ program, trial: { seed, inputs }, failure: null }, log ? 'linked' : 'paused');
  // The editor pane and the verdict already describe the link, so its banner is kept only for a warning.
  dismissBannerUnlessWarning();
  if (decoded?.ok === false) notify(decoded.problem, 'bad');
}

/** Opens the *Inspect* tool while a node is selected, unless another tool is open. */
function followSelection(): () => void {
  let hasOpenedInspect = false;
  return useLab.subscribe(({ selection }, before) => {
    if (selection === before.selection) return;
    if (
      selection?.kind === 'node' &&
      matchMedia(WIDE_SCREEN).matches &&
      usePrefs.getState().tools.every((id) => id === 'why')
    ) {
      hasOpenedInspect = true;
      openTool('inspect');
    } else if (!selection && hasOpenedInspect) {
      hasOpenedInspect = false;
      closeTool('inspect');
    }
  });
}

/** Makes the timeline end with the run or at its failure, and flags the time of the cause. */
function fitTimeline(): () => void {
  const unsubscribe = useExercise.subscribe(({ watched }, before) => {
    if (watched === before.watched) return;
    const { atUs = watched ? endUsOf(watched.program) : UNTIL_US, cause } = watched?.failure ?? {};
    focusTimeline({ untilUs: atUs, flag: cause && { atUs: cause.atUs, text: 'that moment' } });
  });
  return () => {
    unsubscribe();
    focusTimeline(null);
  };
}

/** @returns a function that leaves the exercise */
export function enterExercise(exercise: Exercise): () => void {
  const openFromHash = (): void => void openFromUrl(exercise);
  const unsubscribes = [syncDraft(exercise.id), watchForFailure(), followSelection(), fitTimeline()];
  // A tool that a lab has left open would hide the task.
  if (displayModeOf(location.hash)[0] !== 'embed') usePrefs.getState().tools.forEach(closeTool);
  controller.prepare();
  openFromHash();
  window.addEventListener('hashchange', openFromHash);
  return () => {
    window.removeEventListener('hashchange', openFromHash);
    stopCheck();
    leaveRun();
    for (const unsubscribe of unsubscribes) unsubscribe();
    resetArrival();
    useExercise.setState({ exercise: null, check: null, watched: null });
  };
}
