import { Check, Play } from 'lucide-react';
import { useEffect, useMemo } from 'react';
import type { Report } from '../../../run/resilience/findings';
import { percents } from '../../../run/resilience/report-words';
import { makeMends } from '../../../run/mending/mend';
import type { Mend, Mending } from '../../../run/mending/types';
import { MENDS_HEADING, restWords } from '../../../run/mending/words';
import { Button } from '../../../ui/button';
import { kinds } from '../../state/kinds';
import styles from './breaking.module.css';
import { useLastMends } from './last-mends';
import { applyMend, watchMend } from './mend-acts';
import type { Subject } from '../../state/resilience/opened';
import { useWork, type Work } from './use-work';
import { Progress } from './working';

interface Props {
  subject: Subject;
  report: Report;
}

/** *Mend it for me*: the edits that helped, below the failures. */
export function MendRows(props: Props) {
  const isEarly = props.subject.visit.challenge?.isHinted === false;
  return (
    <section>
      <h3 className={styles.heading}>
        {MENDS_HEADING} {!isEarly && <span>each edit was tried</span>}
      </h3>
      {isEarly ? (
        <p className={styles.rest}>In a challenge, mends come after the last hint.</p>
      ) : (
        <Mends {...props} />
      )}
    </section>
  );
}

function Mends({ subject, report }: Props) {
  const { plan, visit } = subject;
  const limits = visit.challenge?.limits;
  const work = useMemo(
    (): Work<Mending> => ({
      plan,
      lead: (ask, onProgress) => makeMends(kinds, report, ask, { limits, onProgress }),
    }),
    [plan, report, limits],
  );
  const known = useLastMends((last) => (last.report === report ? last.mending : undefined));
  const { standing, toggle } = useWork(work, known);
  const mending = standing.is === 'done' ? standing.result : null;
  useEffect(() => {
    if (mending) useLastMends.setState({ report, mending });
  }, [report, mending]);
  return (
    <div aria-live="polite" aria-busy={standing.is === 'working'} className={styles.mends}>
      {standing.is === 'stopped' && <p className={styles.rest}>{standing.says}</p>}
      <Progress standing={standing} toggle={toggle} />
      {mending?.mends.map((mend) => (
        <MendRow key={mend.says} {...{ subject, report, mend }} />
      ))}
      {mending &&
        restWords(mending).map((words) => (
          <p key={words} className={styles.rest}>
            {words}
          </p>
        ))}
    </div>
  );
}

function MendRow({ subject, report, mend }: Props & { mend: Mend }) {
  const { says, why, cures, before, after, costs } = mend;
  return (
    <div role="group" aria-label={says} className={styles.mend}>
      <div className={styles.what}>
        {says}
        <p>
          When {cures}:{' '}
          <span>
            {percents(before)} → <b>{percents(after)}</b> harmed
          </span>
        </p>
        <p>{why}</p>
        <small data-warns={mend.harmsElsewhere}>{costs}</small>
      </div>
      <Button
        size="small"
        onClick={() => {
          applyMend(subject, mend);
        }}
      >
        <Check size={14} aria-hidden="true" /> Apply
      </Button>
      <Button
        size="small"
        onClick={() => {
          watchMend(subject, report, mend);
        }}
      >
        <Play size={12} aria-hidden="true" /> Watch
      </Button>
    </div>
  );
}
