import { Button } from '../../../ui/button';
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
  return (
    <>
      <p className={styles.says} role="status">
        {standing.is === 'working' ? does : standing.is === 'done' ? says(standing.result) : standing.says}
      </p>
      <Progress standing={standing} toggle={toggle} />
    </>
  );
}

/** How far the work is, and the button that stops it or starts it again. */
export function Progress<T>({ standing, toggle }: Pick<Props<T>, 'standing' | 'toggle'>) {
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
