/** A live counter of how long something has been waiting. */
import { useLab } from '../../state/run/store';
import styles from './rows.module.css';

/** The simulated seconds since `sinceUs` as a large number, followed by a label. */
export function ElapsedTime({ sinceUs, children }: { sinceUs: number; children: string }) {
  const tenths = useLab(({ position }) => Math.max(0, Math.round((position.us - sinceUs) / 100_000)));
  return (
    <span className={styles.elapsedTime}>
      <strong>{(tenths / 10).toFixed(tenths < 100 ? 1 : 0)}</strong> s <span>{children}</span>
    </span>
  );
}
