import { Ban } from 'lucide-react';
import type { StateChange, StateChart } from '../../../protocol/messages';
import { mostRefusals, sayChange, sayRefusals } from './last-change';
import styles from './statechart.module.css';

/** The last event of the machine, and the guards of the `shown` part of its chart that refused. */
export function LastChange({
  chart,
  shown,
  last,
}: {
  chart: StateChart;
  shown: StateChart;
  last: StateChange | null;
}) {
  const refusals = sayRefusals(shown, last);
  return (
    <section className={styles.last} aria-label="Last event">
      <p>{sayChange(chart, last)}</p>
      {/* The height is sufficient for the maximum number of refusals, so that the content below does not move. */}
      <ul className={styles.refusals} style={{ minHeight: `${1.5 * mostRefusals(shown)}em` }}>
        {refusals.map((text) => (
          <li key={text}>
            <Ban size={12} aria-hidden="true" />
            {text}
          </li>
        ))}
      </ul>
    </section>
  );
}
