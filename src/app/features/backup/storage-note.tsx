/** A note on whether the browser will keep the user's work, with a button that saves a backup. */
import { Button } from '../../../ui/button';
import { isUnstored, keysWithPrefix } from '../../state/storage/storage';
import { saveAllWork } from './actions';
import { usePersistence } from '../../state/storage/persistence';
import styles from './work-note.module.css';

/** Claims that the work is safe only if the browser has granted persistent storage. */
export function StorageStatus() {
  const isPersistent = usePersistence();
  if (keysWithPrefix('faultline.').some(isUnstored))
    return 'This browser cannot store your work: save it as a file.';
  return isPersistent
    ? 'Your work stays in this browser.'
    : 'This browser may delete your work: save it as a file.';
}

/** The storage status, with the button that saves all work. */
export function StorageNote() {
  return (
    <div className={styles.note}>
      <span>
        <StorageStatus />
      </span>
      <Button size="small" onClick={saveAllWork}>
        Save all work
      </Button>
    </div>
  );
}
