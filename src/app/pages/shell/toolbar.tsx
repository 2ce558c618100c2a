/** The toolbar above the diagram: the faults at its left, and the lab's main choice and its traffic at its right. */
import { useRef, type ReactNode } from 'react';
import { useSize } from '../../../ui/use-size';
import { FaultTools } from '../../features/faults/fault-tools';
import { MainSettings } from '../../features/panels/lazy-panels';
import { ErrorGuard } from '../../state/loading/guard';
import styles from './workbench.module.css';

export function Toolbar({ hasSettings }: { hasSettings: boolean }): ReactNode {
  const end = useRef<HTMLDivElement>(null);
  const availablePx = useSize(end)?.width ?? 0;
  return (
    <div className={styles.toolbar}>
      <ErrorGuard what="The toolbar">
        <FaultTools />
        <div ref={end} className={styles.toolbarEnd}>
          {hasSettings && <MainSettings availablePx={availablePx} />}
        </div>
      </ErrorGuard>
    </div>
  );
}
