/** The whole incident log, in a dialog. */
import type { ReactNode } from 'react';
import type { IncidentLog } from '../../../protocol/messages';
import { Dialog } from '../../../ui/dialog';
import styles from './incident-log.module.css';
import { Blocks } from './log-blocks';

export function LogDialog({ log, onClose }: { log: IncidentLog; onClose: () => void }): ReactNode {
  return (
    <Dialog title="All actions" onClose={onClose} isWide isGrowing>
      <div className={styles.whole}>
        <Blocks blocks={log.blocks} unattributed={log.unattributed} onUse={onClose} />
      </div>
    </Dialog>
  );
}
