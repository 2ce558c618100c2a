/** The text that describes the last event of a state machine. */
import { Ban } from 'lucide-react';
import type { StateChange, StateChart } from '../../../protocol/messages';
import { describeChange, describeRejections } from '../../../drawing/views/statechart/last-change';
import styles from './statechart.module.css';

/** Describes the last event, and lists the guards that rejected it. `shown` is the part of `chart` that is drawn. */
export function LastChange({
  chart,
  shown,
  last,
}: {
  chart: StateChart;
  shown: StateChart;
  last: StateChange;
}) {
  const rejections = describeRejections(shown, last);
  return (
    <details className={styles.details}>
      <summary>Last event and its guards</summary>
      <p>{describeChange(chart, last)}</p>
      <ul className={styles.rejections}>
        {rejections.map((text) => (
          <li key={text}>
            <Ban size={12} aria-hidden="true" />
            {text}
          </li>
        ))}
      </ul>
    </details>
  );
}
