/** The legend of the waterfall. */
import { KeyList } from '../frame';
import styles from './waterfall.module.css';

/** Only a collected trace has the item "waits for a call", because a span records the calls that it makes. */
export function WaterfallLegend({ isOfTrace = false }: { isOfTrace?: boolean }) {
  const items = [
    { className: styles.inFlight, text: 'in flight' },
    { className: styles.span, name: 'waiting', text: 'queued' },
    { className: styles.span, name: 'serving', text: 'processing' },
    isOfTrace && { className: styles.atCallee, text: 'waits for a call' },
    { className: styles.critical, text: isOfTrace ? 'look here first' : 'critical path' },
  ].filter((one) => one !== false);
  return (
    <KeyList>
      {items.map(({ className, name, text }) => (
        <li key={text}>
          <span className={styles.legendSwatch}>
            <i className={className} data-name={name} style={{ left: 0, width: '100%' }} />
          </span>
          {text}
        </li>
      ))}
    </KeyList>
  );
}
