import { Button } from '../../../ui/button';
import { isUnstored, keysWithPrefix } from '../../state/storage/storage';
import { saveAllWork } from './actions';
import { usePersistence } from '../../state/storage/persistence';
import styles from './work-note.module.css';

/** Says how safe the stored work is. It promises no more than the browser has. */
export function WorkSentence() {
  const isPromised = usePersistence();
  if (keysWithPrefix('faultline.').some(isUnstored))
    return 'This browser cannot store your work: save it as a file.';
  return isPromised
    ? 'Your work stays in this browser.'
    : 'This browser may delete your work: save it as a file.';
}

/** That sentence, with the button that saves all work. */
export function WorkNote() {
  return (
    <div className={styles.note}>
      <span>
        <WorkSentence />
      </span>
      <Button size="small" onClick={saveAllWork}>
        Save all work
      </Button>
    </div>
  );
}
