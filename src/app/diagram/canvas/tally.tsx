import type { ShownFace } from '../../../protocol/messages';
import { formatNumber } from '../../../ui/format';
import { useLab } from '../../state/run/store';
import { useSide } from './side';
import styles from './tally.module.css';

interface TallyProps extends NonNullable<ShownFace['tally']> {
  /** A tile shows one number: the failures, if there are any. Screen readers get both. */
  isTile?: boolean;
}

/** The recent requests of clients, answered and failed. The numbers are large, so that a disaster looks like one. */
export function Tally({ answered, givenUp, overdue, isTile = false }: TallyProps) {
  // Failures of the last seconds that are over must not look like new ones.
  const isOwn = useSide() === 'own';
  const isOver = useLab(({ told }) => isOwn && told?.rule === 'well');
  const isBad = givenUp > 0 && !isOver;
  const hidden = isTile ? 'visually-hidden' : undefined;
  return (
    <>
      <dl className={styles.tally}>
        <div className={isBad ? hidden : undefined}>
          <dd>{formatNumber(answered)}</dd>
          <dt>answered</dt>
        </div>
        <div className={isBad ? styles.bad : (hidden ?? styles.none)}>
          <dd>{formatNumber(givenUp)}</dd>
          <dt>failed</dt>
        </div>
        {overdue > 0 && (
          <div className={styles.overdue}>
            <dd>{formatNumber(overdue)}</dd>
            <dt>overdue</dt>
          </div>
        )}
      </dl>
      <span className={styles.when}>in the last 10 s</span>
      <div className={styles.shares} aria-hidden="true">
        {answered > 0 && <i style={{ flexGrow: answered }} />}
        {givenUp > 0 && <i className={styles.lost} style={{ flexGrow: givenUp }} />}
        {overdue > 0 && <i className={styles.waiting} style={{ flexGrow: overdue }} />}
      </div>
    </>
  );
}
