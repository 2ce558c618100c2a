/** A diagram below the name of its run, for when two runs are visible. */
import type { ReactNode } from 'react';
import styles from './picture.module.css';

export function Captioned({ caption, children }: { caption?: ReactNode; children: ReactNode }) {
  if (caption === undefined) return children;
  return (
    <div className={styles.captioned}>
      <p>{caption}</p>
      {children}
    </div>
  );
}
