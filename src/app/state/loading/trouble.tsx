import { Button } from '../../../ui/button';
import styles from './loading.module.css';
import { reloadFromServer, reloadPage } from './reload';

/** Without a server, the files of the service worker are the only chance. */
async function reload(): Promise<void> {
  if (!(await reloadFromServer())) await reloadPage();
}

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
      {!again && <Button onClick={() => void reload()}>Reload the page</Button>}
    </div>
  );
}
