import { Button } from '../../ui/button';
import styles from './breaking.module.css';
import type { Standing } from './use-work';

interface Props<T> {
  standing: Standing<T>;
  toggle: () => void;
  /** What the work is. */
  does: string;
  says: (result: T) => string;
}

/** The first sentence of a dialog, and the progress until the result is there. */
export function Working<T>({ standing, toggle, does, says }: Props<T>) {
  const work = standing.is === 'working' ? standing : null;
  return (
    <>
      <p className={styles.says} role="status">
        {standing.is === 'working' ? does : standing.is === 'done' ? says(standing.result) : standing.says}
      </p>
      {(work !== null || standing.is === 'stopped') && (
        <div className={styles.working}>
          {work && <progress value={work.done} aria-label="Progress" />}
          <span>{work && `${work.doing}…`}</span>
          <Button onClick={toggle}>{work ? 'Stop' : 'Start again'}</Button>
        </div>
      )}
    </>
  );
}
