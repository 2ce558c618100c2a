/** Captures what *Reset* changes around the run, so that Undo can bring it back. */
import { useCause } from '../../state/cause';
import { useGuide } from '../../state/guide';
import { useLesson } from '../../state/lesson/store';
import { openViews, setOpenViews } from '../../state/open-views';
import { openBaseline } from '../../state/run/baseline';
import type { PageSnapshot } from '../../state/run/history';
import { compareWith } from '../../state/run/overlay';
import { useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import { withGuides } from '../guide/with-guides';

export function capturePage(): PageSnapshot {
  const { labId, adaptive, selection, step, baseline, overlay } = useLab.getState();
  const { whole } = useShare.getState();
  const lesson = useLesson.getState();
  const guide = useGuide.getState();
  const cause = useCause.getState();
  const views = openViews(labId);
  const restore = async (): Promise<void> => {
    useLesson.setState({ ...lesson, isBusy: false });
    useLab.setState({ adaptive, selection, step, baseline: null });
    useShare.setState({ whole });
    if (guide.guide ?? useGuide.getState().guide)
      await withGuides((code) => {
        code.restoreGuide(guide);
      });
    useCause.setState(cause);
    if (baseline) await openBaseline(baseline.spec, baseline.shared);
    if (overlay) await compareWith(overlay.branch);
    setOpenViews(labId, views);
  };
  return { restore, retake: capturePage };
}
