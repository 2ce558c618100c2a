/** The error screen for a run that cannot continue: the reason, and a button that opens the lab again. */
import { Button } from '../../../ui/button';
import { useLab } from '../../state/run/store';
import { restartOriginalLab } from './restart-lab';
import styles from './shell.module.css';

export function Failure({ text }: { text: string }) {
  const { lab } = useLab.getState();
  return (
    <main className={styles.failure}>
      <h1>This run cannot go on</h1>
      <p>{text}</p>
      {lab && (
        <Button look="primary" onClick={restartOriginalLab}>
          {lab.scenario.programs ? 'Run it again' : 'Open the lab'}
        </Button>
      )}
    </main>
  );
}
