/** The heading of an interview screen, which takes the focus when the screen changes. */
import type { ReactNode } from 'react';
import styles from './interview.module.css';
import { takeFocus } from './show-round';

/** In a lab it is an `h3`, because it is below the title of the panel. */
export function Heading({ isInLab = false, children }: { isInLab?: boolean; children: ReactNode }) {
  const Tag = isInLab ? 'h3' : 'h1';
  return (
    <Tag ref={takeFocus} className={styles.question} tabIndex={-1}>
      {children}
    </Tag>
  );
}
