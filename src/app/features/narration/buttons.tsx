/** The buttons beside the narration. The main one has a minimum width, so that only a long label moves the others. */
import type { ReactNode } from 'react';
import styles from './narration-bar.module.css';

/** @param children the secondary buttons. Those that come and go are first, since the row is aligned at its end */
export function Buttons({ main, children }: { main: ReactNode; children: ReactNode }): ReactNode {
  return (
    <div className={styles.buttons}>
      {children}
      <div className={styles.mainSlot}>{main}</div>
    </div>
  );
}
