/** The *Fix it for me* section of the resilience report: searches for fixes, and lists those that helped. */
import { Check, Play } from 'lucide-react';
import { useEffect, useMemo, type Ref } from 'react';
import type { Report } from '../../../report/shared/findings';
import { findFixes } from '../../../report/shared/fixes/find-fixes';
import type { Fix, FixSearch } from '../../../report/shared/fixes/types';
import {
  describeIncidentGain,
  FIXES_HEADING,
  gainOf,
  unfixedNotes,
} from '../../../report/shared/fixes/words';
import type { ResiliencePlan } from '../../../report/shared/jobs';
import { Button } from '../../../ui/button';
import { kinds } from '../../state/kinds';
import { Figures } from './figures';
import styles from './breaking.module.css';
import { applyFix } from './edits';
import { withJobCache } from './job-cache';
import { watchFix } from './watch-fix';
import type { ReportSubject } from '../../state/resilience/report-run';
import { resultSoFar, useAnalysis, type Analysis } from './use-analysis';
import { Progress } from './analysis-status';
import { useLastReport } from './last-report';

interface Props {
  subject: ReportSubject;
  plan: ResiliencePlan;
  report: Report;
}

interface SearchProps extends Props {
  /** Called with true when no search runs any more, so that other work can have the processor. */
  onIdle: (isIdle: true) => void;
}

export function FixRows({ ref, ...props }: SearchProps & { ref: Ref<HTMLElement> }) {
  const { subject, onIdle } = props;
  const isLocked = subject.visit.challenge?.isHinted === false;
  useEffect(() => {
    if (isLocked) onIdle(true);
  }, [isLocked, onIdle]);
  return (
    <section ref={ref} tabIndex={-1}>
      <h3 className={styles.heading}>
        {FIXES_HEADING} {!isLocked && <span>each fix is simulated</span>}
      </h3>
      {isLocked ? (
        <p className={styles.note}>In a challenge, fixes come after the last hint.</p>
      ) : (
        <Fixes {...props} />
      )}
    </section>
  );
}

function Fixes({ subject, plan, report, onIdle }: SearchProps) {
  const limits = subject.visit.challenge?.limits;
  const analysis = useMemo(
    (): Analysis<FixSearch> => ({
      plan,
      coordinate: (runJob, onProgress, onFixes) =>
        findFixes(kinds, report, withJobCache(plan, runJob), { limits, onProgress, onFixes }),
    }),
    [plan, report, limits],
  );
  const cached = useLastReport(({ fixes }) =>
    fixes?.report === report && fixes.fixSearch.untried.length === 0 ? fixes.fixSearch : undefined,
  );
  const { status, toggle } = useAnalysis(analysis, cached);
  const fixSearch = resultSoFar(status);
  useEffect(() => {
    if (fixSearch) useLastReport.setState({ fixes: { report, fixSearch } });
  }, [report, fixSearch]);
  useEffect(() => {
    if (status.is !== 'working') onIdle(true);
  }, [status.is, onIdle]);
  return (
    <div aria-live="polite" aria-busy={status.is === 'working'} className={styles.resultList}>
      {fixSearch?.mends.map((fix) => (
        <FixRow key={fix.says} {...{ subject, report, fix }} />
      ))}
      {fixSearch &&
        status.is !== 'working' &&
        unfixedNotes(fixSearch).map((note) => (
          <p key={note} className={styles.note}>
            {note}
          </p>
        ))}
      <Progress status={status} toggle={toggle} resumes showsReason />
    </div>
  );
}

function FixRow({ subject, report, fix }: Omit<Props, 'plan'> & { fix: Fix }) {
  const { says, why, cures: failureTitle, costs } = fix;
  const { before, after, unit } = gainOf(fix);
  return (
    <div role="group" aria-label={says} className={styles.fix} data-result>
      <div className={styles.rowTitle}>
        {says}
        <p>
          When {failureTitle}:{' '}
          <span>
            {before} → <b>{after}</b> {unit}
          </span>
        </p>
        <p>
          <Figures text={describeIncidentGain(fix)} />
        </p>
        <p>{why}</p>
        <small data-warns={fix.harmsElsewhere}>{costs}</small>
      </div>
      <Button
        size="small"
        onClick={() => {
          applyFix(subject, fix);
        }}
      >
        <Check size={14} aria-hidden="true" /> Apply
      </Button>
      <Button
        size="small"
        onClick={() => {
          watchFix(subject, report, fix);
        }}
      >
        <Play size={12} aria-hidden="true" /> Watch
      </Button>
    </div>
  );
}
