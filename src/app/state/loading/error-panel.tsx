/** The error message that replaces a part of the page which failed to load or render. */
import { Button } from '../../../ui/button';
import styles from './loading.module.css';
import { reloadFromServer, reloadPage } from './reload';

/** Prefers the server. If it is unreachable, the service worker's cache is the only source. */
async function reload(): Promise<void> {
  if (!(await reloadFromServer())) await reloadPage();
}

/** Shows one sentence, and a button to retry or to reload the page. */
export function ErrorPanel({
  says,
  again,
}: {
  says: string;
  /** Null when it would not help. */ again: (() => void) | null;
}) {
  return (
    <div className={styles.errorPanel} role="alert">
      <p>{says}</p>
      {again && <Button onClick={again}>Try again</Button>}
      {!again && <Button onClick={() => void reload()}>Reload the page</Button>}
    </div>
  );
}
