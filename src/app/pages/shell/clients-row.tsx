/** One row with the total throughput and errors of all clients in the diagram. */
import { formatRate, throughputUnit } from '../../../scenario/text/signal-format';
import { errorRateLabel, combineSignals, windowLabel } from '../../../drawing/diagram/client-labels';
import { NONE, useLab } from '../../state/run/store';
import { useShownCards } from '../../state/open-views';
import styles from './phone.module.css';

/** For narrow screens, where the clients' cards and the charts can be scrolled out of view. */
export function ClientsRow() {
  const cards = useShownCards((shown) => shown.cards);
  const nodes = useLab((state) => state.opened?.nodes) ?? NONE;
  const summaries = useLab((state) => state.summaries);
  const signals = combineSignals(
    nodes
      .filter(({ id, group }) => !cards || cards.includes(id) || cards.includes(group))
      .flatMap(({ id }) => summaries[id] ?? []),
  );
  if (!signals) return null;
  return (
    <div className={styles.clients} role="group" aria-label="Requests of the clients">
      <span>
        <b>{formatRate(signals.throughput)}</b> {throughputUnit(signals)}
      </span>
      <span className={signals.errors > 0 ? styles.failed : undefined}>{errorRateLabel(signals)}</span>
      <small>all clients, {windowLabel(signals)}</small>
    </div>
  );
}
