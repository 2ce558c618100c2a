/** A full-width status banner with action buttons. */
import type { ReactNode } from 'react';
import { announceOnMount } from '../../../ui/announce';
import styles from './moment-bar.module.css';

export function Banner({
  text,
  warning = null,
  children,
}: {
  text: string;
  warning?: string | null;
  children?: ReactNode;
}) {
  return (
    <div className={styles.banner} role="status" ref={announceOnMount}>
      <p title={`${warning ?? ''} ${text}`.trim()}>
        {warning !== null && <strong className={styles.warning}>{warning} </strong>}
        {text}
      </p>
      <div className={styles.buttons}>{children}</div>
    </div>
  );
}
