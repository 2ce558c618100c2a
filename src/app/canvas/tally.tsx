import { formatNumber } from '../format';
import styles from './tally.module.css';

/** The recent requests of clients, answered and failed. The numbers are large, so that a disaster looks like one. */
export function Tally({ answered, givenUp }: { answered: number; givenUp: number }) {
  return (
    <>
      <dl className={styles.tally}>
        <div>
          <dd>{formatNumber(answered)}</dd>
          <dt>answered</dt>
        </div>
        <div className={givenUp > 0 ? styles.bad : styles.none}>
          <dd>{formatNumber(givenUp)}</dd>
          <dt>failed</dt>
        </div>
      </dl>
      <div className={styles.shares} aria-hidden="true">
        {answered > 0 && <i style={{ flexGrow: answered }} />}
        {givenUp > 0 && <i className={styles.lost} style={{ flexGrow: givenUp }} />}
      </div>
    </>
  );
}
