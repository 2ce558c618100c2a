/** The text that describes the last event of a state machine. */
import { Ban } from 'lucide-react';
import type { StateChange, StateChart } from '../../../protocol/messages';
import { maxRejections, describeChange, describeRejections } from './last-change';
import styles from './statechart.module.css';

/** Describes the last event, and lists the guards that rejected it. `shown` is the part of `chart` that is drawn. */
export function LastChange({
  chart,
  shown,
  last,
}: {
  chart: StateChart;
  shown: StateChart;
  last: StateChange | null;
}) {
  const rejections = describeRejections(shown, last);
  return (
    <section className={styles.lastEvent} aria-label="Last event">
      <p>{describeChange(chart, last)}</p>
      {/* Reserve height for the most rejections possible, so that the content below does not move. */}
      <ul className={styles.rejections} style={{ minHeight: `${1.5 * maxRejections(shown)}em` }}>
        {rejections.map((text) => (
          <li key={text}>
            <Ban size={12} aria-hidden="true" />
            {text}
          </li>
        ))}
      </ul>
    </section>
  );
}
