/**
 * The banner above a run that was opened from the resilience report or the point-of-no-return analysis. It describes
 * the run and leads back to that dialog.
 */
import { Play } from 'lucide-react';
import { Button } from '../../../ui/button';
import { DismissButton } from '../../../ui/dismiss-button';
import { openResilienceDialog } from '../../state/dialogs';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { Banner } from '../share/banner';
import { isReportRunOnScreen } from '../../state/resilience/on-screen';
import { showReportRun, useReportRun } from '../../state/resilience/report-run';

export function ReportRunBanner() {
  const opened = useReportRun((state) => state.opened);
  const isShown = useLab(isReportRunOnScreen);
  const isPaused = useLab(({ life }) => life === 'paused');
  if (!opened || !isShown) return null;
  return (
    <Banner text={opened.text}>
      {isPaused && (
        <Button
          size="small"
          look="primary"
          onClick={() => {
            controller.play();
          }}
        >
          <Play size={12} aria-hidden="true" /> Watch it
        </Button>
      )}
      {opened.fix && (
        <Button size="small" onClick={opened.fix.apply}>
          Apply
        </Button>
      )}
      <Button
        size="small"
        onClick={() => {
          openResilienceDialog(opened.from);
        }}
      >
        {opened.from === 'report' ? 'Back to the report' : 'Try another moment'}
      </Button>
      <DismissButton
        onClick={() => {
          showReportRun(null);
        }}
      />
    </Banner>
  );
}
