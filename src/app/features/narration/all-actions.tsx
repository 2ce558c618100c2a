/** The button that opens the whole incident log, once the bar cannot show all of it. */
import { useState, type ReactNode } from 'react';
import type { IncidentLog } from '../../../protocol/messages';
import { Button } from '../../../ui/button';
import { lazyComponent } from '../../state/loading/lazy-component';
import { SHOWN_BLOCKS } from './incident-log';

const LogDialog = lazyComponent('The incident log', async () => (await import('./log-dialog')).LogDialog, {
  waiting: null,
});

export function AllActionsButton({ log }: { log: IncidentLog }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  if (log.blocks.length <= SHOWN_BLOCKS && !isOpen) return null;
  return (
    <>
      <Button
        onClick={() => {
          setOpen(true);
        }}
      >
        All actions ({log.blocks.length})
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
