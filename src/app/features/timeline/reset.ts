/** The *Reset* action: it restores the lab as it opens, in one undo step. */
import { CODE_LAB, OUTAGE_LAB } from '../../../scenario/system/types';
import { isGuideLeading, isInTalk, useGuide } from '../../state/guide';
import { updateEntry } from '../../state/history-entry';
import { enterLesson, useLesson } from '../../state/lesson/store';
import { setOpenViews } from '../../state/open-views';
import { unpinBaseline } from '../../state/run/baseline';
import { controller } from '../../state/run/controller';
import { recordAsOneStep } from '../../state/run/history';
import { undo } from '../../state/run/log-changes';
import { defaultStartOf, type RunStart } from '../../state/run/run-position';
import { notify, setAdaptiveSpeed, useLab } from '../../state/run/store';
import { forgetRunOrigin, useShare } from '../../state/share';
import { usePrefs } from '../../state/storage/prefs';
import { withGuides } from '../guide/with-guides';
import { capturePage } from './page-snapshot';

export const RESET_HELP = 'Start over. Undo brings this run back.';

let isResetting = false;

export async function resetLab(): Promise<void> {
  if (isInTalk(useGuide.getState())) return withGuides((code) => code.restartGuide());
  // The run of an exercise holds the learner's code, which must stay.
  if (useLab.getState().labId.startsWith(CODE_LAB)) return controller.restart();
  if (controller.leaveReplay) await controller.leaveReplay();
  const place = controller.resumePoint();
  if (!place || isResetting) return;
  isResetting = true;
  try {
    await recordAsOneStep({ words: 'reset', log: place.spec.log, place, page: capturePage() }, reopen);
  } finally {
    isResetting = false;
  }
}

/** An outage opens with its tour, and a guide that the user is following starts again. @returns whether it worked */
async function reopen(): Promise<boolean> {
  const { labId } = useLab.getState();
  const guideBefore = useGuide.getState();
  unpinBaseline();
  setAdaptiveSpeed(false);
  if (isGuideLeading(guideBefore)) await withGuides((code) => code.restartGuide());
  else if (labId.startsWith(OUTAGE_LAB)) {
    updateEntry({ guide: undefined }, `#/${labId}`);
    await withGuides((code) => code.showGuide('tour'));
  } else return openDefaultRun();
  if (useGuide.getState() === guideBefore) return false;
  // On a phone, a guide's card hides the Undo button.
  notify('Back at the first slide.', 'calm', { title: 'Undo', run: () => void undo() });
  return true;
}

/** Shows the lab as on a first visit. @param start replaces the run with which its lesson opens */
export async function openDefaultRun(start?: RunStart): Promise<boolean> {
  const { home, loadDesign } = useShare.getState();
  if (!home) return false;
  if (useGuide.getState().guide)
    await withGuides((code) => {
      code.leaveGuide();
    });
  const lab = loadDesign ? await loadDesign() : home.lab;
  const { lesson } = useLesson.getState();
  return controller.openUndoable('reset', {
    ...(start ?? defaultStartOf(lab, lesson?.opening ?? {})),
    onOpen: () => {
      enterLesson(lab, lesson, true);
      setOpenViews(home.id, usePrefs.getState().views[home.id] ?? []);
      forgetRunOrigin();
      return { lab, speed: lab.scenario.pace, hasChosenSpeed: false };
    },
  });
}
