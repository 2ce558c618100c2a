/** The buttons beside the narration. The main one has a slot of fixed width, so that its label moves no other. */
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
