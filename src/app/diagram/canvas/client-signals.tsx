/** The metrics on the card of a client node. */
import type { ClientSignals as Signals } from '../../../protocol/messages';
import { formatRate, throughputUnit } from '../../../scenario/text/signal-format';
import styles from './client-signals.module.css';
import { errorRateLabel } from '../../../drawing/diagram/client-labels';

/** Throughput and error rate, the same values as in the chart. */
export function ClientSignals({ signals }: { signals: Signals }) {
  return (
    <p className={styles.signals}>
      <span>
        <b>{formatRate(signals.throughput)}</b> {throughputUnit(signals)}
      </span>{' '}
      <span className={signals.errors > 0 ? styles.errors : undefined}>{errorRateLabel(signals)}</span>
    </p>
  );
}
