/** The incident log below the diagram: a line on the present, and a block for each of the latest actions. */
import type { ReactNode } from 'react';
import type { IncidentBlock, IncidentLine, IncidentLog } from '../../../protocol/messages';
import { lineText, presentText, UNATTRIBUTED_TITLE } from '../../../run/shared/incident-text';
import { formatSeconds } from '../../../run/shared/quantities';
import { controller } from '../../state/run/controller';
import styles from './incident-log.module.css';
import { NarrationText } from './narration-text';

/** The bar has room for this many actions. */
export const SHOWN_BLOCKS = 2;
/** A block's share of the width grows in steps of this many letters, so that it rarely changes. */
const LETTERS_PER_SHARE = 110;

interface Usable {
  /** Called after a click that shows something elsewhere on the page. */
  onUse?: () => void;
}

function Line({ line, onUse }: Usable & { line: IncidentLine }): ReactNode {
  const { tone, lead, rest, interval, atUs } = line;
  const jump = atUs === undefined ? undefined : (): void => void controller.seek(atUs);
  return (
    // The interval is the same control for the keyboard.
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions
    <li
      className={jump && styles.jumps}
      onClick={({ target }) => {
        const isOnButton = target instanceof Element && target.closest('button') !== null;
        if (!isOnButton && (!jump || getSelection()?.isCollapsed === false)) return;
        if (!isOnButton) jump?.();
        onUse?.();
      }}
    >
      <span data-tone={tone}>
        <NarrationText parts={lead} />
      </span>
      <NarrationText parts={rest} />
      {interval !== '' && (
        <>
          {' '}
          <button type="button" className={styles.time} title="Go to this moment" onClick={jump}>
            ({interval})
          </button>
        </>
      )}
    </li>
  );
}

function Block({
  title,
  lines,
  isAction,
  onUse,
}: Usable & { title: ReactNode; lines: IncidentLine[]; isAction?: true }): ReactNode {
  const letters = lines.map(lineText).join('').replaceAll(/\d/g, '').length;
  return (
    <div
      className={styles.block}
      data-action={isAction}
      style={{ flexGrow: 2 + Math.floor(letters / LETTERS_PER_SHARE) }}
    >
      <p className={styles.title}>{title}</p>
      <ul>
        {lines.map((line) => (
          <Line key={line.key} line={line} onUse={onUse} />
        ))}
      </ul>
    </div>
  );
}

/** Some of the log's blocks, and what stands under no action. */
export function Blocks({
  blocks,
  unattributed,
  onUse,
}: Usable & Pick<IncidentLog, 'unattributed'> & { blocks: IncidentBlock[] }): ReactNode {
  return (
    <>
      {blocks.map(({ atUs, inputs, title, lines }) => (
        <Block
          key={inputs[0]}
          isAction
          title={
            <>
              <span className={styles.time}>{formatSeconds(atUs)}</span> <NarrationText parts={title} />
            </>
          }
          lines={lines}
          onUse={onUse}
        />
      ))}
      {unattributed.lines.length > 0 && (
        <Block title={UNATTRIBUTED_TITLE} lines={unattributed.lines} onUse={onUse} />
      )}
    </>
  );
}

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
        <Blocks blocks={log.blocks.slice(-SHOWN_BLOCKS)} unattributed={log.unattributed} />
      </div>
    </>
  );
}
