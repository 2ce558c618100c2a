/** The first tab of *Break it for me*: the resilience report for the system on screen. */
import { useEffect, useMemo, useRef, useState } from 'react';
import { listCaveats } from '../../../report/shared/failure-rows';
import type { Report, Sample } from '../../../report/shared/findings';
import { makeReport } from '../../../report/shared/report';
import { describeReportMethod, describeSample, NO_REPORT } from '../../../report/shared/report-words';
import type { ResiliencePlan } from '../../../report/shared/jobs';
import { announceOnMount } from '../../../ui/announce';
import { Button } from '../../../ui/button';
import {
  closeDialogs,
  closeDialogsWithoutResuming,
  openResilienceDialog,
  useDialogs,
} from '../../state/dialogs';
import { useOwnSystem } from '../../state/own-system';
import type { ReportSubject } from '../../state/resilience/report-run';
import { notify, useLab } from '../../state/run/store';
import { AIMING_HANDLERS } from './aiming';
import { Progress } from './analysis-status';
import { AppliedFixes } from './applied-fixes';
import styles from './breaking.module.css';
import { changeSlo } from './edits';
import { ExportReport } from './export-report';
import { Figures } from './figures';
import { FixRows } from './fix-rows';
import { GuessRows, GuessesCaveat } from './guess-rows';
import { withJobCache } from './job-cache';
import { saveLatencyLimit, savedLatencyLimit } from './latency-limit';
import { ReportRows } from './report-rows';
import { SloBar } from './slo-form';
import { openSample, currentReportSubject, reportedScenario } from './subject';
import { resultSoFar, useAnalysis, type Analysis, type AnalysisStatus } from './use-analysis';
import { useLastReport, type Findings } from './last-report';

function reportAnalysis(plan: ResiliencePlan, limitMs: number | undefined): Analysis<Findings> {
  return {
    plan,
    async coordinate(runJob, onProgress, onPartial) {
      const scenario = await runJob({ does: 'turned' });
      const onFindings = (report: Report): void => {
        onPartial({ report, scenario });
      };
      const report = await makeReport(plan, withJobCache(plan, runJob), { limitMs, onProgress, onFindings });
      return typeof report === 'string' ? report : { report, scenario };
    },
  };
}

function describeReplay({ limitMs, scale, failures }: Report, run: Sample): string {
  const isExact = scale.factor === 1 || failures.some((one) => one.run === run && one.isFullSize);
  const caveat = isExact ? '' : ' This replay is at full size, so counts from a smaller copy can differ.';
  return describeSample(run, limitMs) + caveat;
}

export function ResilienceReport() {
  // Each change of the system, of its SLO or of the latency limit starts a new report.
  const [current, setCurrent] = useState<{ subject: ReportSubject; key: number }>();
  const [restarts, setRestarts] = useState(0);
  const ownScenario = useOwnSystem(({ system }) => system.scenario);
  useEffect(() => {
    let isCurrent = true;
    currentReportSubject().then(
      (subject) => {
        if (isCurrent) setCurrent((last) => ({ subject, key: (last?.key ?? 0) + 1 }));
      },
      () => {
        closeDialogs();
        notify('The report could not be loaded. Try again, or reload the page.', 'bad');
      },
    );
    return () => {
      isCurrent = false;
    };
  }, [ownScenario, restarts]);
  // A run that was still opening would play behind the dialog, and take a core from the report.
  const isPlaying = useLab(({ life }) => life === 'running');
  useEffect(() => {
    if (isPlaying && useDialogs.getState().open === 'report') openResilienceDialog('report');
  }, [isPlaying]);
  const restart = (): void => {
    setRestarts(restarts + 1);
  };
  return (
    current && (
      <div className={styles.body} {...AIMING_HANDLERS}>
        <AppliedFixes subject={current.subject} />
        <ReportBody key={current.key} subject={current.subject} restart={restart} />
      </div>
    )
  );
}

function ReportBody({ subject, restart }: { subject: ReportSubject; restart: () => void }) {
  const { id, slo } = subject;
  const plan = useMemo(() => ({ ...subject.plan, scenario: reportedScenario(subject) }), [subject]);
  const [limitMs] = useState(() => (slo ? slo.latencyMs : savedLatencyLimit(id)));
  const planKey = useMemo(() => JSON.stringify(plan), [plan]);
  const analysis = useMemo(() => reportAnalysis(plan, limitMs), [plan, limitMs]);
  const cached = useLastReport((last) =>
    last.plan === planKey && last.findings?.report.limitMs === limitMs ? last.findings : undefined,
  );
  const { status, toggle } = useAnalysis(analysis, cached);
  const findings = resultSoFar(status);
  const report = findings?.report;
  const complete = status.is === 'done' ? status.result.report : null;
  useEffect(() => {
    if (!complete) return;
    useLastReport.setState({ plan: planKey, findings });
    if (!slo) saveLatencyLimit(id, complete.limitMs);
  }, [id, slo, planKey, complete, findings]);
  const [areFixesDone, setAreFixesDone] = useState(false);
  const fixes = useRef<HTMLElement>(null);
  const showFixes = (): void => {
    fixes.current?.focus({ preventScroll: true });
    fixes.current?.scrollIntoView();
  };
  const hasGuesses = plan.scenario.nodes.some(({ guessed }) => guessed?.length);
  const openRun = (title: string, run: Sample): void => {
    closeDialogsWithoutResuming();
    if (report) void openSample(subject, run, `${title}: ${describeReplay(report, run)}`);
  };
  return (
    <>
      <Conclusion status={status} />
      {complete && hasGuesses && <GuessesCaveat report={complete} />}
      <Progress status={status} toggle={toggle} resumes />
      {status.is !== 'refused' && (
        <SloBar
          subject={subject}
          report={report}
          onSlo={(changed) => {
            changeSlo(subject, changed);
            restart();
          }}
          onDefaultLimit={() => {
            saveLatencyLimit(id, undefined);
            restart();
          }}
        />
      )}
      {report && (
        <ReportRows report={report} isWorking={status.is === 'working'} onOpen={openRun}>
          {complete && (
            <FixRows ref={fixes} subject={subject} plan={plan} report={complete} onIdle={setAreFixesDone} />
          )}
        </ReportRows>
      )}
      {complete && hasGuesses && <GuessRows plan={plan} report={complete} isWaiting={!areFixesDone} />}
      {findings && status.is !== 'working' && (
        <>
          <p className={styles.method}>{describeReportMethod(findings.report)}</p>
          <div className={styles.actions}>
            <ExportReport subject={subject} {...findings} />
            {complete && (
              <Button size="small" look="primary" onClick={showFixes}>
                Show fixes
              </Button>
            )}
          </div>
        </>
      )}
    </>
  );
}

/** The first sentences. While the report is being made they give no verdict, and after a stop they say what was tried. */
function Conclusion({ status }: { status: AnalysisStatus<Findings> }) {
  const report = status.is === 'working' || status.is === 'failed' ? undefined : resultSoFar(status)?.report;
  const caveats = report ? listCaveats(report) : [];
  return (
    <>
      <p className={styles.headline} role="status" ref={announceOnMount}>
        {status.is === 'working' ? (
          'Each component is taken down and slowed down. Then the load is increased.'
        ) : status.is === 'failed' || status.is === 'refused' ? (
          status.says
        ) : (
          <Figures
            text={report?.says ?? NO_REPORT.stopped}
            names={report?.failures.map(({ part }) => part)}
          />
        )}
      </p>
      {caveats.length > 0 && (
        <p className={styles.detail}>
          <Figures text={caveats.join(' ')} />
        </p>
      )}
      {report?.slo && (
        <p className={styles.detail} data-passes={report.coverage.isComplete ? report.slo.passes : undefined}>
          <Figures text={report.slo.says} />
        </p>
      )}
    </>
  );
}
