/** The button that opens the whole incident log. A wide bar needs it only for more actions than it shows. */
import { useState, type ReactNode } from 'react';
import type { IncidentLog } from '../../../protocol/messages';
import { Button } from '../../../ui/button';
import { lazyComponent } from '../../state/loading/lazy-component';
import { SHOWN_BLOCKS } from './incident-log';
import styles from './narration-bar.module.css';

const LogDialog = lazyComponent('The incident log', async () => (await import('./log-dialog')).LogDialog, {
  waiting: null,
});

export function AllActionsButton({ log }: { log: IncidentLog }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button
        className={log.blocks.length <= SHOWN_BLOCKS ? styles.narrowOnly : undefined}
        onClick={() => {
          setOpen(true);
        }}
      >
        All actions
      </Button>
      {isOpen && (
        <LogDialog
          log={log}
          onClose={() => {
            setOpen(false);
          }}
        />
      )}
    </>
  );
}
