/** A goal on the guide's card: its text, the button that opens the knobs, and the verdict on the latest attempt. */
import { SlidersHorizontal } from 'lucide-react';
import { useEffect, useState } from 'react';
import { US_PER_S } from '../../../kernel/shared/time';
import type { Goal } from '../../../scenario/formats/guides/guide';
import {
  allowedWords,
  judgedWords,
  verdictWords,
  type Judged,
} from '../../../scenario/formats/guides/guide-goal';
import { Button } from '../../../ui/button';
import { Dialog } from '../../../ui/dialog';
import { useLab } from '../../state/run/store';
import { runJob } from './run-job';
import { GoalKnobs } from './goal-knobs';
import styles from './guide-card.module.css';
import { guideLab } from './player';
import { useGuide, type AtStop } from '../../state/guide';
import { VerdictLine } from './verdict-line';

export function GoalPrompt({ guide, index, stop: slide, goal }: AtStop & { goal: Goal }) {
  const attempt = useGuide((state) => state.attempt);
  const submitted = useGuide((state) => state.judged[index]);
  const lab = useLab((state) => state.lab);
  const [isDialogOpen, setDialogOpen] = useState(false);
  const [baseline, setBaseline] = useState<{ goal: Goal; judged: Judged | null } | null>(null);
  useEffect(() => {
    if (lab)
      void runJob('tryGoal', { lab: guideLab(lab), guide, index }, {}).then((judged) => {
        setBaseline({ goal, judged });
      });
  }, [lab, guide, index, goal]);
  const isAttemptRunning = attempt?.isOver === false;
  const result = attempt?.judged ?? submitted;
  const baselineText = baseline?.goal === goal && baseline.judged && judgedWords(goal, baseline.judged);
  const close = (): void => {
    setDialogOpen(false);
  };
  return (
    <div className={styles.column} role="group" aria-label="Goal">
      <h3 className={styles.question}>
        Goal: {goal.says} {allowedWords(goal)}
      </h3>
      <div aria-live="polite">
        {isAttemptRunning && <Progress fromSec={goal.fromSec} toSec={slide.atSec} />}
        {!isAttemptRunning && result && (
          <VerdictLine
            verdict={{
              about: goal.says,
              outcome: result.isMet ? 'good' : 'bad',
              says: verdictWords(goal, result),
            }}
          />
        )}
        <p className={styles.text}>
          {baselineText && `With no setting changed: ${baselineText}.`}
          {baselineText && !result && ' At least half of the successful requests must remain.'}
          {!isAttemptRunning &&
            submitted?.isMet &&
            !result?.isMet &&
            ' Your earlier attempt has met the goal, and it counts.'}
        </p>
      </div>
      <Button
        className={submitted?.isMet && !isAttemptRunning ? styles.retry : styles.task}
        onClick={() => {
          setDialogOpen(true);
        }}
      >
        <SlidersHorizontal size={18} aria-hidden="true" />{' '}
        {result ? 'Try other settings…' : 'Change settings…'}
      </Button>
      {isDialogOpen && (
        <Dialog title="Change settings" onClose={close}>
          <GoalKnobs onTry={close} />
        </Dialog>
      )}
    </div>
  );
}

function Progress({ fromSec, toSec }: { fromSec: number; toSec: number }) {
  const sec = useLab(({ position }) => position.us / US_PER_S);
  return (
    <p className={styles.progress} aria-live="off">
      <progress aria-label="Progress to the result" max={toSec - fromSec} value={sec - fromSec} />
      The same run, with your settings
    </p>
  );
}
