/** Shows the status of a background analysis: its headline, a progress bar, and a button to stop or restart it. */
import { Button } from '../../../ui/button';
import styles from './breaking.module.css';
import type { Standing } from './use-work';

interface ProgressProps<T> {
  standing: Standing<T>;
  /** Stops the analysis, or starts it again. */
  toggle: () => void;
}

interface Props<T> extends ProgressProps<T> {
  /** Describes the analysis while it runs. */
  does: string;
  /** Makes the headline from the result. */
  says: (result: T) => string;
}

export function Working<T>({ standing, toggle, does, says }: Props<T>) {
  return (
    <>
      <p className={styles.says} role="status">
        {standing.is === 'working' ? does : standing.is === 'done' ? says(standing.result) : standing.says}
      </p>
      <Progress standing={standing} toggle={toggle} />
    </>
  );
}

export function Progress<T>({ standing, toggle }: ProgressProps<T>) {
  const work = standing.is === 'working' ? standing : null;
  if (!work && standing.is !== 'stopped') return null;
  return (
    <div className={styles.working}>
      {work && <progress value={work.done} aria-label="Progress" />}
      <span>{work && `${work.doing}…`}</span>
      <Button onClick={toggle}>{work ? 'Stop' : 'Start again'}</Button>
    </div>
  );
}
