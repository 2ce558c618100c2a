import { useRef, useState } from 'react';
import { COURSE } from '../../labs/routes';
import { Button } from '../../ui/button';
import { withCode } from '../loading/on-demand';
import { isUnstored, namesFrom } from '../storage';
import styles from './progress-bar.module.css';
import { doneLabs, useProgress } from './store';

function withFile(act: (code: typeof import('./file')) => void | Promise<void>, failed: string): void {
  void withCode('The code for your progress', () => import('./file'), act, failed);
}

/** How many labs are done, and the buttons that save, load and reset all progress. */
export function ProgressBar() {
  useProgress();
  const [isAsking, setAsking] = useState(false);
  const field = useRef<HTMLInputElement>(null);
  const done = doneLabs().filter((id) => COURSE.includes(id)).length;
  const where = namesFrom('faultline.').some(isUnstored)
    ? 'This browser cannot store your progress: save it as a file.'
    : 'Your progress stays in this browser.';
  // The buttons keep their places and so the focus. A double click on Reset ends on the one that keeps everything.
  const toggle = (): void => {
    setAsking(!isAsking);
  };
  return (
    <section className={styles.bar} aria-label="Your progress">
      <p role="status">
        {isAsking ? (
          <b>Delete all ticks, interview marks and typed answers in this browser?</b>
        ) : (
          <>
            <b>
              {done} of {COURSE.length} labs done.
            </b>{' '}
            A lab is ticked when you have seen its third step. {where}
          </>
        )}
      </p>
      <div>
        <Button
          onClick={() => {
            withFile((code) => {
              code.saveProgress();
            }, 'Your progress could not be saved.');
          }}
        >
          Save progress
        </Button>
        <Button
          className={isAsking ? styles.deletes : undefined}
          onClick={() => {
            if (isAsking)
              withFile((code) => {
                code.resetProgress();
              }, 'Your progress could not be deleted.');
            else field.current?.click();
            setAsking(false);
          }}
        >
          {isAsking ? 'Yes, delete it' : 'Load progress'}
        </Button>
        <Button onClick={toggle}>{isAsking ? 'Keep it' : 'Reset…'}</Button>
      </div>
      <input
        ref={field}
        type="file"
        accept=".json,application/json"
        hidden
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          if (file) withFile((code) => code.loadProgress(file), `${file.name} cannot be read.`);
          // Choosing the same file again must also count as a change.
          currentTarget.value = '';
        }}
      />
    </section>
  );
}
