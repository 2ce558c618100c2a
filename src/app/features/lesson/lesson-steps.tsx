/** The stepper that shows the user's progress through a lesson. */
import { Check, Rewind } from 'lucide-react';
import styles from './lesson-steps.module.css';
import { stepTitles } from '../../../drawing/text/lesson-narration';
import { playLessonStep } from './player';
import { useLab } from '../../state/run/store';
import { useLessonProgress } from '../../state/lesson/store';

/**
 * The three steps of a lesson as a stepper: done, current, next or later. A click plays one. After an action of the
 * user's own, only a quiet way back remains.
 */
export function LessonSteps() {
  const { lesson, staged: currentStep, next, seen: seenSteps, isOffered, isOnLesson } = useLessonProgress();
  const hasOpened = useLab(({ spec }) => spec !== null);
  if (!lesson || !hasOpened) return null;
  if (isOffered && !isOnLesson)
    return (
      <nav className={styles.steps} aria-label="Steps of this lab">
        <button
          type="button"
          title={`Resets the run to the step “${stepTitles(lesson)[next] ?? ''}”, without your changes`}
          onClick={() => void playLessonStep(next)}
        >
          <Rewind size={14} aria-hidden="true" /> Back to the lesson
        </button>
      </nav>
    );
  return (
    <nav className={styles.steps} aria-label="Steps of this lab">
      {stepTitles(lesson).map((title, index) => {
        const isNext = isOffered && index === next;
        const state =
          index === currentStep?.index
            ? 'now'
            : isNext
              ? 'next'
              : seenSteps.includes(index)
                ? 'done'
                : 'later';
        return (
          <button
            key={title}
            type="button"
            data-state={state}
            aria-current={state === 'now' ? 'step' : undefined}
            aria-label={`Step ${index + 1}: ${title}${state === 'done' ? ', done' : ''}`}
            onClick={() => void playLessonStep(index)}
          >
            <i>{state === 'done' ? <Check size={13} /> : index + 1}</i>
            {title}
          </button>
        );
      })}
    </nav>
  );
}
