import { Button } from '../../../ui/button';
import styles from './loading.module.css';
import { reloadPage } from './reload';

/** Replaces a part of the page with one sentence and the possible next steps. */
export function Trouble({
  says,
  again,
}: {
  says: string;
  /** Null when it would not help. */ again: (() => void) | null;
}) {
  return (
    <div className={styles.trouble} role="alert">
      <p>{says}</p>
      {again && <Button onClick={again}>Try again</Button>}
      {!again && <Button onClick={() => void reloadPage()}>Reload the page</Button>}
    </div>
  );
}
