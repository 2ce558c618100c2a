import { Button } from '../../../ui/button';
import { useLab } from '../../state/run/store';
import { openHome } from './open-home';
import styles from './shell.module.css';

/** Shown when a lab cannot continue: the reason, and a way to open it again. */
export function Failure({ text }: { text: string }) {
  const { lab } = useLab.getState();
  return (
    <main className={styles.failure}>
      <h1>This run cannot go on</h1>
      <p>{text}</p>
      {lab && (
        <Button look="primary" onClick={openHome}>
          {lab.scenario.programs ? 'Run it again' : 'Open the lab'}
        </Button>
      )}
    </main>
  );
}
