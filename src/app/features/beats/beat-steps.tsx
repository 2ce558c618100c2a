import { Check } from 'lucide-react';
import styles from './beat-steps.module.css';
import { stepTitles } from '../../state/beats/line';
import { playBeat } from './player';
import { useBeatPlace } from '../../state/beats/store';

/** The three beats as steps: ticked, current, next or later. A click plays one. */
export function BeatSteps() {
  const { beats, staged, next, seen, isOffered } = useBeatPlace();
  if (!beats) return null;
  return (
    <nav className={styles.steps} aria-label="Steps of this lab">
      {stepTitles(beats).map((title, index) => {
        const isNext = isOffered && index === next;
        const state =
          index === staged?.index ? 'now' : isNext ? 'next' : seen.includes(index) ? 'done' : 'later';
        return (
          <button
            key={title}
            type="button"
            data-state={state}
            aria-current={state === 'now' ? 'step' : undefined}
            aria-label={`Step ${index + 1}: ${title}${state === 'done' ? ', done' : ''}`}
            onClick={() => void playBeat(index)}
          >
            <i>{state === 'done' ? <Check size={13} /> : index + 1}</i>
            {title}
          </button>
        );
      })}
    </nav>
  );
}
