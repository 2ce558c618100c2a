/** The blocks of the incident log, in the bar and in the dialog. */
import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import type { IncidentBlock, IncidentLine, IncidentLog } from '../../../protocol/messages';
import { lineText } from '../../../run/shared/incident-text';
import { formatSeconds } from '../../../run/shared/quantities';
import { useSize } from '../../../ui/use-size';
import { controller } from '../../state/run/controller';
import styles from './incident-log.module.css';
import { NarrationText } from './narration-text';

/** A block's share of the width grows in steps of this many letters, so that it rarely changes. */
const LETTERS_PER_SHARE = 80;

interface Usable {
  /** Called after a click that shows something elsewhere on the page. */
  onUse?: () => void;
  /** Shows the lines that do not fit. */
  onMore?: () => void;
}

function Line({ line, onUse }: Pick<Usable, 'onUse'> & { line: IncidentLine }): ReactNode {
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
  onMore,
}: Usable & { title: ReactNode; lines: IncidentLine[]; isAction?: true }): ReactNode {
  const list = useRef<HTMLUListElement>(null);
  const size = useSize(list);
  const [hidden, setHidden] = useState(0);
  // The style sheet wraps the lines that do not fit into a column out of sight.
  useLayoutEffect(() => {
    const items = [...(list.current?.querySelectorAll('li') ?? [])];
    setHidden(items.filter(({ offsetLeft }) => offsetLeft > (items[0]?.offsetLeft ?? 0)).length);
  }, [lines, size]);
  const letters = lines.map(lineText).join('').replaceAll(/\d/g, '').length;
  return (
    <div
      className={styles.block}
      data-action={isAction}
      style={{ flexGrow: 2 + Math.floor(letters / LETTERS_PER_SHARE) }}
    >
      <p className={styles.title}>
        {hidden > 0 && (
          <button type="button" className={styles.more} onClick={onMore}>
            {hidden} more
          </button>
        )}
        {title}
      </p>
      <ul ref={list}>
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
  ...handlers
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
          {...handlers}
        />
      ))}
      {unattributed.lines.length > 0 && (
        <Block title={unattributed.title} lines={unattributed.lines} {...handlers} />
      )}
    </>
  );
}
