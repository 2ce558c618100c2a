/** Captures what *Reset* changes around the run, so that Undo can bring it back. */
import { useCause, withholdCauseIn } from '../../state/cause';
import { useGuide } from '../../state/guide';
import { restoreLesson, useLesson } from '../../state/lesson/store';
import { openViews, setOpenViews } from '../../state/open-views';
import { openBaseline } from '../../state/run/baseline';
import type { PageSnapshot } from '../../state/run/history';
import { compareWith } from '../../state/run/overlay';
import { restoreAfterReset, useLab } from '../../state/run/store';
import { setParentSystem, useShare } from '../../state/share';
import { withGuides } from '../guide/with-guides';

export function capturePage(): PageSnapshot {
  const run = useLab.getState();
  const { labId, baseline, overlay } = run;
  const { whole } = useShare.getState();
  const lesson = useLesson.getState();
  const guide = useGuide.getState();
  const cause = useCause.getState();
  const views = openViews(labId);
  const restore = async (): Promise<void> => {
    restoreLesson({ ...lesson, isBusy: false });
    restoreAfterReset(run);
    setParentSystem(whole);
    if (guide.guide ?? useGuide.getState().guide)
      await withGuides((code) => {
        code.restoreGuide(guide);
      });
    withholdCauseIn(cause.openIn);
    if (baseline) await openBaseline(baseline.spec, baseline.shared);
    if (overlay) await compareWith(overlay.branch);
    setOpenViews(labId, views);
  };
  return { restore, retake: capturePage };
}
