/** The incident log below the diagram: a line on the present, and a block for each of the latest actions. */
import type { ReactNode } from 'react';
import type { IncidentLog } from '../../../protocol/messages';
import { presentText } from '../../../run/shared/incident-text';
import { openWholeLog, SHOWN_BLOCKS } from './all-actions';
import styles from './incident-log.module.css';
import { Blocks } from './log-blocks';
import { NarrationText } from './narration-text';

export function IncidentLogView({ log }: { log: IncidentLog }): ReactNode {
  return (
    <>
      <p className={styles.now} title={presentText(log)} data-present>
        {log.now.map(({ tone, parts }, i) => (
          <span key={i} data-tone={tone}>
            {i === 0 ? 'Now: ' : ' · '}
            <NarrationText parts={parts} />
          </span>
        ))}
      </p>
      <div className={styles.log} role="group" aria-label="Incident log">
        <Blocks
          blocks={log.blocks.slice(-SHOWN_BLOCKS)}
          unattributed={log.unattributed}
          onMore={openWholeLog}
        />
      </div>
    </>
  );
}
