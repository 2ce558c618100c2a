/** The button that opens the analysis of what could have prevented an outage, and until when. */
import { LifeBuoy } from 'lucide-react';
import type { Narration } from '../../../protocol/messages';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { openResilienceDialog } from '../../state/dialogs';
import { useLab } from '../../state/run/store';
import styles from './narration-bar.module.css';

const OUTAGE_RULES: readonly Narration['rule'][] = ['outage', 'errors', 'notRecovered', 'leaderless'];

/** Shown while requests fail or an invariant is violated. */
export function NoReturnButton({ narration }: { narration: Narration }) {
  const isViolated = useLab(({ invariants }) => invariants.some(({ brokenAtUs }) => brokenAtUs >= 0));
  const isOffered = isViolated || OUTAGE_RULES.includes(narration.rule);
  return (
    <Button
      className={classes(styles.noReturn, !isOffered && styles.absent)}
      aria-label="Too late? The point of no return"
      title="The point of no return: what would have saved it, and until when"
      onClick={() => {
        openResilienceDialog('rescue');
      }}
    >
      <LifeBuoy size={18} aria-hidden="true" />
      <span>Too late?</span>
    </Button>
  );
}
