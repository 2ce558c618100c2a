/**
 * The sensitivity analysis in the resilience report. Parameters that the scenario flags as guesses (estimates) are
 * halved and doubled, one at a time, to see which findings still hold.
 */
import { useEffect, useMemo, useState } from 'react';
import { capitalize } from '../../../scenario/text/wording';
import { analyzeSensitivity } from '../../../report/shared/guesses/guesswork';
import type { Guessed, Guesswork } from '../../../report/shared/guesses/types';
import {
  GUESSES_HEADING,
  untestedNotes,
  sensitivitySummary,
  guessRows,
  formatGuessValue,
  describeVariation,
} from '../../../report/shared/guesses/words';
import type { Report } from '../../../report/shared/findings';
import type { ResiliencePlan } from '../../../report/shared/jobs';
import { defaultLimitMs } from '../../../report/shared/report-words';
import { Button } from '../../../ui/button';
import { kinds } from '../../state/kinds';
import styles from './breaking.module.css';
import { withJobCache } from './job-cache';
import { useAnalysis, type Analysis } from './use-analysis';
import { Progress } from './analysis-status';
import { ShowAllButton } from './show-all-button';
import { useLastReport } from './last-report';

const SECTION_ID = 'report-guesses';

/** A caveat below the report's headline, so that nobody mistakes it for a measurement. */
export function GuessesCaveat({ report }: { report: Report }) {
  const result = useLastReport(({ guesses }) => (guesses?.report === report ? guesses.guessed : undefined));
  if (result && !result.guesses) return null;
  return (
    <p className={styles.detail}>
      Some values of this system are guesses.{' '}
      <Button
        look="ghost"
        size="small"
        className={styles.more}
        onClick={() => {
          const section = document.getElementById(SECTION_ID);
          section?.focus({ preventScroll: true });
          section?.scrollIntoView({ block: 'start' });
        }}
      >
        See how much they matter
      </Button>
    </p>
  );
}

interface Props {
  plan: ResiliencePlan;
  report: Report;
}

/** @param isWaiting the search for fixes still runs, and must not be slowed down */
export function GuessRows({ plan, report, isWaiting }: Props & { isWaiting: boolean }) {
  const result = useLastReport(({ guesses }) => (guesses?.report === report ? guesses.guessed : undefined));
  if (result && !result.guesses) return null;
  return (
    <section id={SECTION_ID} tabIndex={-1} aria-label={GUESSES_HEADING} className={styles.guesses}>
      <h3 className={styles.heading}>
        {GUESSES_HEADING} <span>one at a time was changed</span>
      </h3>
      {isWaiting && !result ? (
        <p className={styles.note}>The guesses are tested after the fixes.</p>
      ) : (
        <Sensitivity plan={plan} report={report} />
      )}
    </section>
  );
}

/** Runs the analysis in the background while the report is on screen, then shows its results. */
function Sensitivity({ plan, report }: Props) {
  const analysis = useMemo((): Analysis<Guessed> => {
    // The default latency limit depends on the guessed values, so each variation computes its own.
    const limitMs = report.limitMs === defaultLimitMs(report.calm.p99Ms) ? undefined : report.limitMs;
    return {
      plan,
      coordinate: async (runJob, onProgress) => ({
        guesses: await analyzeSensitivity(kinds, plan, report, withJobCache(plan, runJob), {
          limitMs,
          onProgress,
        }),
      }),
    };
  }, [plan, report]);
  const cached = useLastReport(({ guesses }) => (guesses?.report === report ? guesses.guessed : undefined));
  const { status, toggle } = useAnalysis(analysis, cached);
  const result = status.is === 'done' ? status.result : null;
  useEffect(() => {
    if (result) useLastReport.setState({ guesses: { report, guessed: result } });
  }, [report, result]);
  return (
    <>
      <div aria-live="polite" aria-busy={status.is === 'working'} className={styles.resultList}>
        <Progress status={status} toggle={toggle} resumes showsReason />
        {result?.guesses && <p className={styles.sensitivitySummary}>{sensitivitySummary(result.guesses)}</p>}
      </div>
      {result?.guesses && <Rows work={result.guesses} />}
    </>
  );
}

function Rows({ work: sensitivity }: { work: Guesswork }) {
  const [showsAll, setShowsAll] = useState(false);
  const rows = guessRows(sensitivity);
  const guessCount = rows.length + sensitivity.untried.length + sensitivity.fixed.length;
  const visibleRows = rows.filter(({ isFirst }) => isFirst || showsAll);
  return (
    <div className={styles.resultList}>
      {visibleRows.map(({ guess, isFirst }) => (
        <div key={guess.target} className={styles.rowTitle}>
          {isFirst ? `Measure first: ${guess.title}` : capitalize(guess.title)}{' '}
          <em>now {formatGuessValue(guess.value, guess)}</em>
          {[guess.halved, guess.doubled].map(
            (variation) =>
              variation && (
                <small key={variation.value}>{describeVariation(sensitivity, guess, variation)}</small>
              ),
          )}
        </div>
      ))}
      {showsAll &&
        untestedNotes(sensitivity).map((note) => (
          <p key={note} className={styles.note}>
            {note}
          </p>
        ))}
      {guessCount > sensitivity.measureFirst.length && (
        <div>
          <ShowAllButton showsAll={showsAll} onChange={setShowsAll}>
            {showsAll ? 'Show fewer guesses' : 'Show all guesses'}
          </ShowAllButton>
        </div>
      )}
    </div>
  );
}
