/** The side panel of a challenge: its task, targets, budget, hints and verdict. */
import { ArrowRight, Lightbulb } from 'lucide-react';
import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { navigate } from 'wouter/use-hash-location';
import { designOf } from '../../../challenges/shared/design';
import { closingWords } from '../../../challenges/shared/means';
import { CHALLENGES } from '../../../challenges/shared/list/index';
import { SEEDS, type Challenge, type ChallengeVerdict } from '../../../challenges/shared/types';
import { euros, reasonsOf, verdictWords } from '../../../challenges/shared/words';
import { costOf } from '../../../builder/cost';
import type { Scenario } from '../../../scenario/system/types';
import { Button } from '../../../ui/button';
import { kinds } from '../../state/kinds';
import { Scroller } from '../builder/scroller';
import styles from './challenges.module.css';
import { useVerdict, type JudgingState } from '../../state/run/judge-challenge';
import { watchChallengeProgress, saveChallengeProgress, loadChallengeProgress } from './kept';
import { CHECK_DESCRIPTION, withNonBreakingUnits } from './outcome';
import { Budget, Rules, Targets, type WatchRun } from './targets';

interface PanelProps {
  challenge: Challenge;
  /** The URL path of this challenge with the user's own design. */
  home: string;
  design: Scenario;
  /** The progress and the verdict of the check. */
  judging: JudgingState;
  /** The full check with all seeds was requested, and not just the quick one with the first seed. */
  isWhole: boolean;
  /** The main button, unless the status line shows it. */
  button: ReactNode;
  /** Opens one run of the check on screen. */
  watch: WatchRun;
  /** Further buttons. */
  children: ReactNode;
}

/** The task, and how far the design meets it. */
export function Panel(props: PanelProps) {
  const { challenge, home, design, judging, watch, children } = props;
  const { title, brief, task, trials, targets, rules, budget, untilSec, hints, reference } = challenge;
  const [hintCount, setHintCount] = useState(() => loadChallengeProgress(challenge).hints);
  useEffect(
    () =>
      watchChallengeProgress(challenge, 'hints', (progress) => {
        setHintCount(progress.hints);
      }),
    [challenge],
  );
  const measuredVerdict = judging.verdict?.seeds ? judging.verdict : null;
  const criteriaCount = targets.length + rules.length + 1;
  const challengeNumber = CHALLENGES.indexOf(challenge) + 1;
  const lastHint = useRef<HTMLParagraphElement>(null);
  const showNextHint = (): void => {
    setHintCount(hintCount + 1);
    saveChallengeProgress(challenge, { hints: hintCount + 1 });
    requestAnimationFrame(() => lastHint.current?.scrollIntoView({ block: 'center' }));
  };
  return (
    <aside className={styles.panel} aria-label="Challenge">
      <Scroller>
        <header>
          <p className={styles.row}>
            <span>Challenge{challengeNumber > 0 && ` ${challengeNumber} of ${CHALLENGES.length}`}</span>
            {measuredVerdict && !measuredVerdict.broken.stored && (
              <span>
                {measuredVerdict.passes
                  ? criteriaCount
                  : Math.max(0, criteriaCount - reasonsOf(challenge, measuredVerdict).length)}{' '}
                of {criteriaCount} met
              </span>
            )}
          </p>
          <h2>{title}</h2>
          <p>
            {withNonBreakingUnits(brief)} <b>{task && withNonBreakingUnits(task)}</b>
          </p>
          {trials.map((trial, i) => (
            <p key={i} title={trial.inputs.join(', ')}>
              <b>Trial of {untilSec} s:</b> {withNonBreakingUnits(trial.title)}.
            </p>
          ))}
        </header>
        {measuredVerdict?.passes && (
          <PassedSummary challenge={challenge} verdict={measuredVerdict} home={home} />
        )}
        <Targets challenge={challenge} verdict={measuredVerdict} watch={watch} />
        <Budget cost={measuredVerdict?.cost ?? costOf(design)} budget={budget} />
        {rules.length > 0 && <Rules challenge={challenge} verdict={measuredVerdict} />}
        <section>
          {measuredVerdict?.notes.map((note) => (
            <p key={note}>{note}</p>
          ))}
          <div aria-live="polite" className={styles.hints}>
            {hints.slice(0, hintCount).map((text, i) => (
              <p key={i} ref={lastHint}>
                <b>Hint {i + 1}.</b> {withNonBreakingUnits(text)}
              </p>
            ))}
          </div>
          <div className={styles.buttons}>
            {children}
            {reference &&
              !measuredVerdict?.passes &&
              ((hints.length > 0 && hintCount >= hints.length) ||
                loadChallengeProgress(challenge).best !== null) && <ReferenceButton home={home} />}
          </div>
        </section>
      </Scroller>
      <PanelFooter {...props}>
        {hintCount < hints.length && !measuredVerdict?.passes && (
          <Button onClick={showNextHint}>
            <Lightbulb size={14} aria-hidden="true" /> Hint
          </Button>
        )}
      </PanelFooter>
    </aside>
  );
}

function PanelFooter({ judging: { verdict, isDone }, isWhole, button, children }: PanelProps) {
  const finalVerdict = isWhole && isDone ? verdict : null;
  return (
    <footer>
      <p
        role="status"
        className={finalVerdict ? (finalVerdict.passes ? styles.good : styles.bad) : undefined}
      >
        {finalVerdict
          ? [verdictWords(finalVerdict), ...finalVerdict.problems.slice(0, 3)].join(' ')
          : CHECK_DESCRIPTION}
      </p>
      {isWhole && !isDone && (
        <progress aria-label="Rounds that were played" max={SEEDS} value={verdict?.seeds ?? 0} />
      )}
      <div className={styles.buttons}>
        {button}
        {children}
      </div>
    </footer>
  );
}

interface MainProps extends Pick<PanelProps, 'challenge' | 'judging' | 'isWhole'> {
  check: () => void;
  stop: () => void;
}

export function MainButton({ challenge, judging: { verdict, isDone }, isWhole, check, stop }: MainProps) {
  const index = CHALLENGES.indexOf(challenge);
  const next = index < 0 ? undefined : CHALLENGES[index + 1];
  const isBusy = isWhole && !isDone;
  const goToNext = (): void => {
    navigate(`/challenges/${next?.id ?? ''}`);
  };
  return (
    <Button look={isBusy ? 'plain' : 'primary'} onClick={verdict?.passes ? goToNext : isBusy ? stop : check}>
      {verdict?.passes ? (
        <>
          {next ? 'Next challenge' : 'All challenges'} <ArrowRight size={14} aria-hidden="true" />
        </>
      ) : isBusy ? (
        'Stop'
      ) : (
        'Check my design'
      )}
    </Button>
  );
}

function ReferenceButton({ home }: { home: string }) {
  if (location.hash.endsWith('/reference')) return null;
  return (
    <Button
      onClick={() => {
        navigate(`${home}/reference`);
      }}
    >
      Show the reference
    </Button>
  );
}

function PassedSummary({
  challenge,
  verdict,
  home,
}: {
  challenge: Challenge;
  verdict: ChallengeVerdict;
  home: string;
}) {
  const { next, reference } = challenge;
  const { means, lesson } = useMemo(
    () => closingWords(kinds, challenge, verdict.scenario),
    [challenge, verdict],
  );
  const design = useMemo(() => {
    const built = challenge.reference && designOf(kinds, challenge, challenge.reference);
    return built?.ok ? built.value : null;
  }, [challenge]);
  // The cost of a system with spare members depends on when they run, so it has to be measured.
  const hasVariableCost = design?.nodes.some(({ present }) => present === false);
  const measuredCost = useVerdict(challenge, hasVariableCost ? design : null, SEEDS).verdict?.cost;
  const cost = design && !hasVariableCost ? costOf(design) : measuredCost;
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    section.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <section ref={section} className={styles.passed}>
      <h3>Passed for {euros(verdict.cost)}</h3>
      {cost !== undefined && (
        <p>
          The reference costs {euros(cost)}.{verdict.cost < cost && ' This design is cheaper.'}
        </p>
      )}
      <p>{means.replaceAll(' × ', '\u00a0×\u00a0')}</p>
      {lesson && (
        <p>
          <b>{lesson}</b>
        </p>
      )}
      {next && (
        <p>
          An interviewer would ask next: <b>{next}</b>
        </p>
      )}
      {reference && <ReferenceButton home={home} />}
    </section>
  );
}
