import { useEffect, useState } from 'react';
import { formatSpan } from '../format';
import { controller } from '../run/controller';
import { useLab, type Step } from '../run/store';
import styles from './step-line.module.css';
import { sentence, stepWords } from './step-words';

/** In the place of the line: what a step did, and the event that comes next. */
export function StepLine({ step }: { step: Step }) {
  const words = useStepWords(step);
  const next = useLab((state) => state.next);
  return (
    <div className={styles.step}>
      <p className={styles.did} aria-live="polite">
        {words}
      </p>
      {next && (
        <p className={styles.next}>
          <b>Next</b> in {formatSpan(Math.max(0, next.atUs - step.to.us))}: {sentence(next.text)}
          {next.why !== '' && ` (${next.why})`}
        </p>
      )}
    </div>
  );
}

/** The words of the step before stay until the worker has answered, so that the line does not flicker. */
function useStepWords({ to: { events }, back }: Step): string {
  const [words, setWords] = useState('');
  useEffect(() => {
    let isCurrent = true;
    void controller.look('trace', { after: events - 1, before: events + 1, limit: 1 }).then((rows) => {
      if (isCurrent && rows) setWords(`${back ? 'Back to: ' : ''}${stepWords(rows)}`);
    });
    return () => {
      isCurrent = false;
    };
  }, [events, back]);
  return events === 0 ? 'Back at the start of the run.' : words;
}
