/** The button that injects the fault which tests the current variant. */
import { Zap } from 'lucide-react';
import type { ReactNode } from 'react';
import type { VariantFault } from '../../../scenario/lab/variants';
import { Button } from '../../../ui/button';
import styles from '../narration/narration-bar.module.css';
import { injectFault } from './fault';

export function VariantFaultButton({ fault }: { fault: VariantFault }): ReactNode {
  return (
    <Button
      className={styles.mainButton}
      data-main-button
      onClick={({ detail: clicks }) => {
        if (clicks < 2) void injectFault(fault);
      }}
    >
      <Zap size={18} aria-hidden="true" /> {fault.button}
    </Button>
  );
}
