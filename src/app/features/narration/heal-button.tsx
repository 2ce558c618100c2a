/** The button that heals all active faults. */
import { HeartPulse } from 'lucide-react';
import { Button } from '../../../ui/button';
import { healEverything } from '../../state/actions/actions';
import { activeFaults } from '../../state/run/active-faults';
import { select, useLab, type LabState } from '../../state/run/store';
import styles from './narration-bar.module.css';

/** Ends all active faults. Unlike *Undo*, it does not change the run's history. */
export function HealButton() {
  const title = useLab(healTitleOf);
  return (
    <Button className={styles.mainButton} data-main-button onClick={healAll}>
      <HeartPulse size={18} aria-hidden="true" /> {title}
    </Button>
  );
}

function healAll(): void {
  healEverything().run();
  select(null);
}

function healTitleOf(state: LabState): string {
  const [first, second] = activeFaults(state);
  if (!first || second) return 'Heal all';
  const { action, target } = first.input;
  if (action === 'cut' || action === 'partition') return 'Heal the partition';
  return Object.hasOwn(state.summaries, target) ? `Heal ${target}` : 'Heal the link';
}
