/** Status banners below the top bar: why the run has stopped or is waiting, and what the last failure search found. */
import { Button } from '../../../ui/button';
import { DismissButton } from '../../../ui/dismiss-button';
import { useReportRun } from '../../state/resilience/report-run';
import { lazyComponent } from '../../state/loading/lazy-component';
import { useLab } from '../../state/run/store';
import { isRegularLab } from '../../features/share/title';
import { returnToPreviousRun, useFailureSearch } from '../../state/run/find-failure';
import { Banner } from '../../features/share/banner';
import { restartOriginalLab } from './restart-lab';

const ReportRunBanner = lazyComponent(
  'The notice about this run',
  async () => (await import('../../features/resilience/opened-line')).ReportRunBanner,
  { waiting: null },
);

export function RunBanners() {
  const stopReason = useLab((state) => state.stopped);
  const isLab = useLab(isRegularLab);
  const loading = useLab((state) => state.loading);
  const isReportRun = useReportRun(({ opened }) => opened !== null);
  return (
    <>
      {loading && <Banner text="The simulator is still loading. The lab continues when loading is done." />}
      <FailureSearchBanner />
      {isReportRun && <ReportRunBanner />}
      {stopReason !== null && (
        <Banner text={stopReason}>
          {isLab && (
            <Button size="small" onClick={restartOriginalLab}>
              Open the lab
            </Button>
          )}
        </Banner>
      )}
    </>
  );
}

/** The result of the last failure search in this lab, with a button that returns to the previous run. */
function FailureSearchBanner() {
  const labId = useLab((state) => state.labId);
  const result = useFailureSearch((state) => state.says);
  if (result?.labId !== labId) return null;
  return (
    <Banner text={result.text}>
      {result.before && (
        <Button size="small" onClick={() => void returnToPreviousRun()}>
          Back to my run
        </Button>
      )}
      <DismissButton
        onClick={() => {
          useFailureSearch.setState({ says: null });
        }}
      />
    </Banner>
  );
}
