/** The targets, the budget and the rules of a challenge, each with its measured value. */
import { Check, Minus, Play, X } from 'lucide-react';
import {
  RULES,
  type Challenge,
  type TrialRun,
  type ChallengeVerdict,
} from '../../../challenges/shared/types';
import { unitOf } from '../../../challenges/shared/verdict';
import { euros, figureWords, numberWords, spanWords } from '../../../challenges/shared/words';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import styles from './challenges.module.css';
import { withNonBreakingUnits } from './outcome';

export type WatchRun = (run: TrialRun, atSec: number) => void;

interface Props {
  challenge: Challenge;
  /** Null until the design has been run. */
  verdict: ChallengeVerdict | null;
}

const statusClassOf = (isMet: boolean | null) =>
  isMet === null ? undefined : isMet ? styles.good : styles.bad;

function StatusIcon({ isMet }: { isMet: boolean | null }) {
  const [Icon, label] = isMet === null ? [Minus, 'Not measured'] : isMet ? [Check, 'Met'] : [X, 'Missed'];
  return <Icon size={14} role="img" aria-label={label} className={statusClassOf(isMet)} />;
}

export function Targets({ challenge, verdict, watch }: Props & { watch: WatchRun }) {
  return challenge.targets.map((target, i) => {
    const measured = verdict?.targets[i];
    // A system that never reaches a data store responds quickly, so meeting the target would prove nothing.
    const lacksStore = verdict?.broken.stored !== undefined && !measured?.worst?.miss;
    const { worst = null, each = [] } = (lacksStore ? undefined : measured) ?? {};
    const miss = worst?.miss;
    return (
      <section key={i}>
        <h3>{withNonBreakingUnits([target.says, spanWords(target)].filter(Boolean).join(', '))}</h3>
        <p className={classes(styles.bigNumber, statusClassOf(worst && !miss))}>
          <strong>{worst ? (worst.value === null ? '–' : numberWords(target, worst.value)) : '?'}</strong>{' '}
          {worst?.value === null ? 'no responses' : unitOf(target)} {worst && <StatusIcon isMet={!miss} />}
        </p>
        {lacksStore && <p>It counts once reads and writes reach a store.</p>}
        {each.length > 0 && (
          <div className={styles.chips}>
            <p>Is it met when the fault hits…</p>
            {each.map((run) => (
              <button
                key={run.about}
                type="button"
                data-missed={run.miss ? true : undefined}
                title={`${figureWords(target, run.value)} in round ${run.seed}. Watch this run.`}
                onClick={() => {
                  watch(run, run.miss?.opensAtSec ?? 1);
                }}
              >
                <StatusIcon isMet={!run.miss} /> {run.about}: {run.miss ? 'no' : 'yes'}
              </button>
            ))}
          </div>
        )}
        {miss && (
          <>
            <p>
              <b>{verdict?.passes ? 'One round may fail.' : withNonBreakingUnits(miss.cause)}</b>{' '}
              {challenge.trials.length > 1 &&
                withNonBreakingUnits(`Trial: ${challenge.trials[worst.trial]?.title ?? ''}.`)}
            </p>
            <Button
              size="small"
              onClick={() => {
                watch(worst, miss.opensAtSec);
              }}
            >
              <Play size={12} aria-hidden="true" /> Watch it go wrong
            </Button>
          </>
        )}
      </section>
    );
  });
}

/** The cost against the budget, for the top bar, where it is always visible. */
export function Cost({ cost, budget }: { cost: number; budget: number }) {
  return (
    <span className={classes(styles.cost, statusClassOf(cost <= budget))}>
      {euros(cost)} of {euros(budget)}
    </span>
  );
}

export function Budget({ cost, budget }: { cost: number; budget: number }) {
  return (
    <section>
      <h3>At most {euros(budget)} a month</h3>
      <div className={statusClassOf(cost <= budget)}>
        <div className={styles.row}>
          <span className={styles.bigNumber}>
            <strong>{cost.toLocaleString('en')}</strong> €
          </span>
          {euros(Math.abs(budget - cost))} {cost <= budget ? 'to spare' : 'too much'}
        </div>
        <div className={styles.meter}>
          <span style={{ width: `${(100 * cost) / Math.max(1, budget, cost)}%` }} />
        </div>
      </div>
    </section>
  );
}

export function Rules({ challenge, verdict }: Props) {
  return (
    <section>
      {challenge.rules.map((rule) => (
        <p key={rule} className={styles.rule}>
          <StatusIcon isMet={verdict && !verdict.broken[rule]} />{' '}
          <span>
            {RULES[rule]}. <b>{verdict?.broken[rule]}</b>
          </span>
        </p>
      ))}
    </section>
  );
}
