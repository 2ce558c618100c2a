/** The legend of the operation timeline. */
import { KeyList } from '../frame';
import styles from './operation-timeline.module.css';

const LEGEND_ITEMS = [
  { outcome: 'ok', kind: 'write', text: 'write' },
  { outcome: 'ok', kind: 'read', text: 'read' },
  { outcome: 'failed', kind: 'read', text: 'failed, no effect' },
  { outcome: 'unknown', kind: 'write', text: 'outcome unknown' },
] as const;

/** The meaning of bars and marks. */
export function TimelineLegend() {
  return (
    <KeyList>
      {LEGEND_ITEMS.map(({ outcome, kind, text }) => (
        <li key={text}>
          <span className={styles.legendSwatch} data-outcome={outcome} data-kind={kind} />
          {text}
        </li>
      ))}
      <li>
        <span className={styles.legendSwatch} data-outcome="ok" data-kind="read">
          <i style={{ left: 10 }} />
        </span>
        linearization point, in the order found
      </li>
      <li>
        <span className={styles.legendSwatch} data-outcome="ok" data-kind="read" data-failing />
        smallest non-linearizable part
      </li>
    </KeyList>
  );
}
