/** One row of the event list. */
import { memo, type CSSProperties } from 'react';
import type { EventView } from '../../../nodes/events/view';
import { counted } from '../../../scenario/text/wording';
import { epochColour } from '../../../drawing/pens/epochs';
import styles from './event-stream.module.css';
import { rowId, topOf } from './window';
import { describeEvent, formatSchema, formatEventTime } from './text';

/** The most reader names that a row shows, to leave space for the event. The panel beside the list names them all. */
const MAX_READER_NAMES = 2;

/**
 * One event of the stream. Events after the selected version are drawn faint, because they are not part of its state.
 */
export const Row = memo(function Row({
  event,
  newestSchema,
  last,
  chosen,
  isSnapshot,
  isDetailed,
  readers,
  onChoose,
}: {
  event: EventView;
  newestSchema: number;
  /** The newest version of the stream. */
  last: number;
  /** The selected version, whose state is shown. */
  chosen: number;
  isSnapshot: boolean;
  isDetailed: boolean;
  /** The ids of the readers that have read exactly up to this event, separated by spaces. */
  readers: string;
  onChoose: (version: number) => void;
}) {
  const { version, type, text, atUs, schema, change, balance } = event;
  const readerIds = readers === '' ? [] : readers.split(' ');
  const style: CSSProperties & Record<'--schema', string> = {
    top: topOf(version),
    '--schema': isDetailed ? epochColour(schema) : 'transparent',
  };
  return (
    <div
      id={rowId(version)}
      role="option"
      aria-selected={version === chosen}
      aria-setsize={last}
      aria-posinset={version}
      aria-label={describeEvent(event, newestSchema, readerIds, isSnapshot)}
      className={styles.row}
      data-later={version > chosen || undefined}
      data-snapshot={(isDetailed && isSnapshot) || undefined}
      style={style}
      onClick={() => {
        onChoose(version);
      }}
    >
      <span className={styles.version}>{version}</span>
      {isDetailed ? (
        <>
          <span className={styles.time}>{formatEventTime(atUs)}</span>
          <span className={styles.eventText} title={`${type} ${text}`}>
            <strong data-type={type}>{type}</strong> {text}
          </span>
          <span className={styles.badges}>
            {isSnapshot && <span className={styles.snapshot}>snapshot</span>}
            {(readerIds.length > MAX_READER_NAMES ? [counted(readerIds.length, 'node')] : readerIds).map(
              (id) => (
                <span key={id} className={styles.reader}>
                  {id}
                </span>
              ),
            )}
          </span>
          <span className={styles.schema}>{formatSchema(event, newestSchema)}</span>
        </>
      ) : (
        <>
          <span className={styles.eventText} title={type}>
            <strong>{type}</strong>
          </span>
          <span className={styles.change}>{change || text}</span>
          <span className={styles.balance}>{balance}</span>
        </>
      )}
    </div>
  );
});
