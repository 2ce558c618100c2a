/** The *Fix it for me* section of the resilience report: searches for fixes, and lists those that helped. */
import { Check, Play } from 'lucide-react';
import { useEffect, useMemo } from 'react';
import type { Report } from '../../../run/resilience/findings';
import { formatPercentRange } from '../../../run/resilience/report-words';
import { findFixes } from '../../../run/fixes/find-fixes';
import type { Fix, FixSearch } from '../../../run/fixes/types';
import { FIXES_HEADING, unfixedNotes } from '../../../run/fixes/words';
import { Button } from '../../../ui/button';
import { kinds } from '../../state/kinds';
import styles from './breaking.module.css';
import { useLastFixes } from './last-fixes';
import { applyFix, watchFix } from './fix-actions';
import type { ReportSubject } from '../../state/resilience/opened';
import { useWork, type Work } from './use-work';
import { Progress } from './working';

interface Props {
  subject: ReportSubject;
  report: Report;
}

export function FixRows(props: Props) {
  const isEarly = props.subject.visit.challenge?.isHinted === false;
  return (
    <section>
      <h3 className={styles.heading}>
        {FIXES_HEADING} {!isEarly && <span>each edit was tried</span>}
      </h3>
      {isEarly ? (
        <p className={styles.rest}>In a challenge, mends come after the last hint.</p>
      ) : (
        <Fixes {...props} />
      )}
    </section>
  );
}

function Fixes({ subject, report }: Props) {
  const { plan, visit } = subject;
  const limits = visit.challenge?.limits;
  const work = useMemo(
    (): Work<FixSearch> => ({
      plan,
      lead: (ask, onProgress) => findFixes(kinds, report, ask, { limits, onProgress }),
    }),
    [plan, report, limits],
  );
  const known = useLastFixes((last) => (last.report === report ? last.fixSearch : undefined));
  const { standing, toggle } = useWork(work, known);
  const fixSearch = standing.is === 'done' ? standing.result : null;
  useEffect(() => {
    if (fixSearch) useLastFixes.setState({ report, fixSearch });
  }, [report, fixSearch]);
  return (
    <div aria-live="polite" aria-busy={standing.is === 'working'} className={styles.mends}>
      {standing.is === 'stopped' && <p className={styles.rest}>{standing.says}</p>}
      <Progress standing={standing} toggle={toggle} />
      {fixSearch?.mends.map((fix) => (
        <FixRow key={fix.says} {...{ subject, report, fix }} />
      ))}
      {fixSearch &&
        unfixedNotes(fixSearch).map((words) => (
          <p key={words} className={styles.rest}>
            {words}
          </p>
        ))}
    </div>
  );
}

function FixRow({ subject, report, fix }: Props & { fix: Fix }) {
  const { says, why, cures, before, after, costs } = fix;
  return (
    <div role="group" aria-label={says} className={styles.mend}>
      <div className={styles.what}>
        {says}
        <p>
          When {cures}:{' '}
          <span>
            {formatPercentRange(before)} → <b>{formatPercentRange(after)}</b> harmed
          </span>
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
