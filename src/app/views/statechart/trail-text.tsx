/** The trail of a machine in words: `closed → open 5.0 s → half-open 290 ms → closed`. */
import type { ReactNode } from 'react';
import type { StateChange, StateChart } from '../../../protocol/messages';
import { classes } from '../../../ui/classes';
import { stateLabel } from '../../../drawing/views/statechart/last-change';
import { formatStay, statesOf } from './trail';
import styles from './trail-text.module.css';

interface TrailTextProps {
  chart: StateChart;
  trail: readonly StateChange[];
  current: string;
  /** It keeps to one line, and cuts off the oldest states. */
  isOneLine?: boolean;
}

/** It begins at the left, so that a new state moves no word. */
export function TrailText({ chart, trail, current, isOneLine = false }: TrailTextProps): ReactNode {
  const states = statesOf(trail, current).map(({ state, lastedUs }) => ({
    label: stateLabel(chart, state),
    stay: lastedUs === null ? '' : ` for ${formatStay(lastedUs)}`,
  }));
  return (
    <p
      className={classes(styles.trail, isOneLine && styles.oneLine)}
      title={`The latest states, oldest first: ${states.map(({ label, stay }) => label + stay).join(' → ')}`}
      data-trail
    >
      {states.map(({ label, stay }, index) => (
        <span key={index}>
          {index > 0 && <span> → </span>}
          <span className={styles.state}>{label}</span>
          {stay !== '' && <span>{stay}</span>}
        </span>
      ))}
    </p>
  );
}
