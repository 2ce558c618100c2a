/** The button that opens the whole incident log. A wide bar needs it only for more actions than it shows. */
import { useEffect, type ReactNode } from 'react';
import { create } from 'zustand';
import type { IncidentLog } from '../../../protocol/messages';
import { Button } from '../../../ui/button';
import { lazyComponent } from '../../state/loading/lazy-component';
import styles from './narration-bar.module.css';

/** The bar has room for this many actions. */
export const SHOWN_BLOCKS = 2;

const LogDialog = lazyComponent('The incident log', async () => (await import('./log-dialog')).LogDialog, {
  waiting: null,
});

const useWholeLog = create(() => ({ isOpen: false }));

export function openWholeLog(): void {
  useWholeLog.setState({ isOpen: true });
}

function closeWholeLog(): void {
  useWholeLog.setState({ isOpen: false });
}

export function AllActionsButton({ log }: { log: IncidentLog }): ReactNode {
  const isOpen = useWholeLog((state) => state.isOpen);
  // The log goes when the run is reset or rewound, and its dialog must not come back with the next one.
  useEffect(() => closeWholeLog, []);
  return (
    <>
      <Button
        className={log.blocks.length <= SHOWN_BLOCKS ? styles.narrowOnly : undefined}
        onClick={openWholeLog}
      >
        All actions
      </Button>
      {isOpen && <LogDialog log={log} onClose={closeWholeLog} />}
    </>
  );
}
