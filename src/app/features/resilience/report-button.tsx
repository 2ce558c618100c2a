/** The *Break it for me* button, which opens the resilience report for a user-built system. */
import { Zap } from 'lucide-react';
import { Button } from '../../../ui/button';
import { openResilienceDialog } from '../../state/dialogs';
import styles from './report-button.module.css';

export function ReportButton() {
  return (
    <Button
      className={styles.button}
      aria-label="Break it for me"
      title="Break it for me: find the weakest component"
      onClick={() => {
        openResilienceDialog('report');
      }}
    >
      <Zap size={16} aria-hidden="true" /> <span>Break it for me</span>
    </Button>
  );
}
