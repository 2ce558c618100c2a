import { Zap } from 'lucide-react';
import { Button } from '../../../ui/button';
import { openResilienceDialog } from '../../state/dialogs';
import styles from './report-button.module.css';

/** *Break it for me* for an own system. */
export function ReportButton() {
  return (
    <Button
      className={styles.button}
      aria-label="Break it for me"
      onClick={() => {
        openResilienceDialog('report');
      }}
    >
      <Zap size={16} aria-hidden="true" /> <span>Break it for me</span>
    </Button>
  );
}
