/** The list of a state machine's transitions. */
import { memo } from 'react';
import type { StateChart } from '../../../protocol/messages';
import { classes } from '../../../ui/classes';
import { formatMoment } from '../../../ui/format';
import { controller } from '../../state/run/controller';
import { WhyButton } from '../why-button';
import { rowsAround, type RecordedTransition } from './history';
import { stateLabel } from './last-change';
import styles from './statechart.module.css';

const MAX_ROWS = 60;

/**
 * Newest first. A click on a row seeks to it. `standing` is the index of the last transition before the playhead, which
 * is highlighted.
 */
export const TransitionHistory = memo(function TransitionHistory({
  node,
  chart,
  changes,
  standing,
  moved,
}: {
  node: string;
  chart: StateChart;
  changes: readonly RecordedTransition[];
  standing: number;
  /** The machine has made a transition, though perhaps only routine ones, which are not recorded. */
  moved: boolean;
}) {
  const rows = rowsAround(changes, standing, MAX_ROWS);
  const [newest] = rows;
  const later = newest ? changes.length - 1 - newest.place : 0;
  const earlier = changes.length - rows.length - later;
  return (
    <section className={styles.history} aria-label="Transitions">
      <h3>Transitions</h3>
      {changes.length === 0 && (
        <p className={styles.note}>
          {moved ? 'Only routine transitions, which are not stored.' : 'None so far.'}
        </p>
      )}
      {later > 0 && <p className={styles.note}>{later} later</p>}
      <ol>
        {rows.map(({ change: { event, change }, place }) => (
          <li key={event} className={styles.historyItem}>
            <button
              type="button"
              className={classes(
                styles.row,
                place === standing && styles.currentRow,
                place > standing && styles.later,
              )}
              aria-current={place === standing || undefined}
              title="Go to this moment"
              onClick={() => void controller.seek(change.atUs, event)}
            >
              <span className={styles.time}>{formatMoment(change.atUs)}</span>
              <span>
                {stateLabel(chart, change.from)} → {stateLabel(chart, change.to)}
              </span>
            </button>
            <WhyButton
              className={styles.whyButton}
              ask={{ about: 'event', event, node }}
              about={`${stateLabel(chart, change.from)} to ${stateLabel(chart, change.to)}`}
            />
          </li>
        ))}
      </ol>
      {earlier > 0 && <p className={styles.note}>{earlier} earlier</p>}
    </section>
  );
});
