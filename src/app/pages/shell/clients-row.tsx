import { formatNumber } from '../../../ui/format';
import { NONE, useLab } from '../../state/run/store';
import { useShownCards } from '../../state/open-views';
import styles from './shell.module.css';

/** The sums of the numbers on the cards of clients, for a picture in which those can be out of sight. */
export function ClientsRow() {
  const cards = useShownCards((shown) => shown.cards);
  const nodes = useLab((state) => state.opened?.nodes) ?? NONE;
  const faces = useLab((state) => state.faces);
  const tallies = nodes
    .filter(({ id, group }) => !cards || cards.includes(id) || cards.includes(group))
    .flatMap(({ id }) => faces[id]?.tally ?? []);
  if (tallies.length === 0) return null;
  const answered = tallies.reduce((sum, tally) => sum + tally.answered, 0);
  const failed = tallies.reduce((sum, tally) => sum + tally.givenUp, 0);
  return (
    <div className={styles.clients} role="group" aria-label="Requests of the clients">
      <span>
        <b>{formatNumber(answered)}</b> answered
      </span>
      <span className={failed > 0 ? styles.failed : undefined}>
        <b>{formatNumber(failed)}</b> failed
      </span>
      <small>clients, last 10 s</small>
    </div>
  );
}
