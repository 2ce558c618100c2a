/** The list of a state machine's transitions. */
import { memo } from 'react';
import type { StateChart } from '../../../protocol/messages';
import { classes } from '../../../ui/classes';
import { formatMoment } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import { WhyButton } from '../why-button';
import { rowsAround, type RecordedTransition } from './history';
import { stateLabel } from '../../../drawing/views/statechart/last-change';
import styles from './statechart.module.css';

const MAX_ROWS = 60;

/**
 * Newest first, but those of one operation in their order. A click on a row seeks to it. `currentIndex` is the index of the last transition before the playhead, which
 * is highlighted.
 */
export const TransitionHistory = memo(function TransitionHistory({
  node,
  chart,
  changes,
  currentIndex,
  hasTransitioned,
  lacksBeginning,
  operation,
}: {
  node: string;
  chart: StateChart;
  changes: readonly RecordedTransition[];
  currentIndex: number;
  /** The machine has made a transition, though perhaps only routine ones, which are not recorded. */
  hasTransitioned: boolean;
  lacksBeginning: boolean;
  /** Set when the changes are those of one operation. */
  operation: string | undefined;
}) {
  const rows = rowsAround(changes, currentIndex, MAX_ROWS);
  const [newest] = rows;
  const laterCount = newest ? changes.length - 1 - newest.place : 0;
  const earlierCount = changes.length - rows.length - laterCount;
  return (
    <section className={styles.history} aria-label="Transitions">
      <h3>Transitions{operation !== undefined && ` of ${operation}`}</h3>
      {changes.length === 0 && operation === undefined && (
        <p className={styles.note}>
          {hasTransitioned ? 'Only routine transitions, which are not stored.' : 'None so far.'}
        </p>
      )}
      {laterCount > 0 && <p className={styles.note}>{laterCount} later</p>}
      <ol>
        {(operation === undefined ? rows : rows.toReversed()).map(
          ({ change: { event, change }, place: index }) => (
            <li key={index} className={styles.historyItem}>
              <button
                type="button"
                className={classes(
                  styles.row,
                  index === currentIndex && styles.currentRow,
                  index > currentIndex && styles.later,
                )}
                aria-current={index === currentIndex || undefined}
                title="Go to this moment"
                onClick={() => void controller.seek(change.atUs, event ?? undefined)}
              >
                <span className={styles.time}>{formatMoment(change.atUs)}</span>
                <span>
                  {stateLabel(chart, change.from)} → {stateLabel(chart, change.to)}
                </span>
              </button>
              {event !== null && (
                <WhyButton
                  className={styles.whyButton}
                  ask={{ about: 'event', event, node }}
                  about={`${stateLabel(chart, change.from)} to ${stateLabel(chart, change.to)}`}
                />
              )}
            </li>
          ),
        )}
      </ol>
      {earlierCount > 0 && <p className={styles.note}>{earlierCount} earlier</p>}
      {lacksBeginning && <p className={styles.note}>Earlier transitions are no longer stored.</p>}
    </section>
  );
});
