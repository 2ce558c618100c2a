/** Shows how many labs are completed, with buttons to save and load all work and to reset the progress. */
import { useState } from 'react';
import { COURSE } from '../../../labs/routes';
import { Button } from '../../../ui/button';
import { saveAllWork } from '../backup/actions';
import { StorageStatus } from '../backup/storage-note';
import { pickScenarioFile } from '../commands/pick-file';
import { loadAndRun } from '../../state/loading/on-demand';
import styles from './progress-bar.module.css';
import { doneLabs, useProgress } from './store';

function reset(): void {
  void loadAndRun(
    'The code for your progress',
    () => import('./file'),
    (code) => {
      code.resetProgress();
    },
    'Your progress could not be deleted.',
  );
}

export function ProgressBar() {
  useProgress();
  const [isConfirming, setConfirming] = useState(false);
  const done = doneLabs().filter((id) => COURSE.includes(id)).length;
  // The buttons stay in place and so keep the focus. The second click of a double click on Reset cancels it.
  const toggle = (): void => {
    setConfirming(!isConfirming);
  };
  return (
    <section className={styles.bar} aria-label="Your progress">
      <p role="status">
        {isConfirming ? (
          <b>Delete all ticks, interview marks and typed answers in this browser?</b>
        ) : (
          <>
            <b>
              {done} of {COURSE.length} labs done.
            </b>{' '}
            A lab is ticked when you have seen its third step. <StorageStatus />
          </>
        )}
      </p>
      <div>
        <Button onClick={saveAllWork}>Save all work</Button>
        <Button
          className={isConfirming ? styles.deletes : undefined}
          onClick={() => {
            if (isConfirming) reset();
            else pickScenarioFile();
            setConfirming(false);
          }}
        >
          {isConfirming ? 'Yes, delete it' : 'Load saved work'}
        </Button>
        <Button onClick={toggle}>{isConfirming ? 'Keep it' : 'Reset progress…'}</Button>
      </div>
    </section>
  );
}
