/** The question, task or goal of a guide's slide. Used by the guide's card and wherever else a guide is shown. */
import { Zap } from 'lucide-react';
import { taskInput } from '../../../scenario/formats/guides/guide';
import { Button } from '../../../ui/button';
import { usePreviewTarget } from '../../diagram/canvas/previewed-target';
import { lazyComponent } from '../../state/loading/lazy-component';
import { answersOnScreen } from './answer-order';
import styles from './guide-card.module.css';
import { doTask, guess } from './player';
import { useGuide, type AtStop } from '../../state/guide';

const GoalPrompt = lazyComponent('The task', async () => (await import('./goal')).GoalPrompt);

/** The question of a slide with its answers, and its task or goal. */
export function SlidePrompt(props: AtStop) {
  return props.stop.goal ? <GoalPrompt {...props} goal={props.stop.goal} /> : <Prediction {...props} />;
}

function Prediction({ guide, index, stop: { question, task, clock } }: AtStop) {
  const guessIndex = useGuide(({ guesses }) => guesses[index]);
  const input = taskInput(guide, index);
  // In an outage the target is not outlined: that colour marks the trigger, which has not happened yet.
  usePreviewTarget(clock === undefined ? (input?.target ?? null) : null);
  const hasNodes = question?.answers.some(({ node }) => node !== undefined) === true;
  const isSetting = input?.action === 'set';
  // The settings of an outage wait until its cause is named.
  const hasAlternative = !question && !(isSetting && clock !== undefined);
  const alternativeHint = isSetting ? 'Or do it under Settings.' : 'Or do it in the diagram.';
  return (
    <div className={styles.column} role="group" aria-label={question ? 'Prediction' : 'Task'}>
      <h3 className={styles.question}>{question?.asks ?? 'Your turn'}</h3>
      {question && (
        <div className={styles.answers}>
          {answersOnScreen({ question, clock }).map(([i, text]) => (
            <Button key={i} aria-pressed={guessIndex === i} onClick={() => void guess(i)}>
              {text}
            </Button>
          ))}
        </div>
      )}
      {task && (
        <Button className={styles.task} onClick={() => void doTask()}>
          <Zap size={18} aria-hidden="true" /> {question && 'After your guess: '}
          {task.says.replace(/\.$/, '')}
        </Button>
      )}
      {hasAlternative && <p className={styles.hint}>{alternativeHint}</p>}
      {!task && (
        <p className={styles.hint}>
          {hasNodes ? 'Or click it in the diagram.' : 'Make a guess. The run will show the answer.'}
        </p>
      )}
    </div>
  );
}
