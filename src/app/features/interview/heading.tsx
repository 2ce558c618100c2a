import type { ReactNode } from 'react';
import styles from './interview.module.css';
import { takeFocus } from './turn';

/** The heading of a screen of the interview. In a lab it stands below the title of the tool. */
export function Heading({ isInLab = false, children }: { isInLab?: boolean; children: ReactNode }) {
  const Tag = isInLab ? 'h3' : 'h1';
  return (
    <Tag ref={takeFocus} className={styles.question} tabIndex={-1}>
      {children}
    </Tag>
  );
}
