/** Layout components that all views share: the empty and loading states, a titled side panel, and the legend. */
import type { ReactNode } from 'react';
import styles from './frame.module.css';

/** The reason why the view is empty. */
export function Empty({ label, children }: { label: string; children: ReactNode }) {
  return (
    <section className={styles.empty} aria-label={label}>
      {children}
    </section>
  );
}

export function Loading() {
  return <p className={styles.empty}>Loading…</p>;
}

/** A titled panel, for a view that is shown beside the node diagram in a lab's default layout. */
export function Aside({ label, title, children }: { label: string; title: string; children: ReactNode }) {
  return (
    <section className={styles.aside} aria-label={label} tabIndex={0}>
      <h2>{title}</h2>
      {children}
    </section>
  );
}

/** The legend of a view. The children are its list items. */
export function KeyList({ children }: { children: ReactNode }) {
  return (
    <ul className={styles.legend} aria-label="Key">
      {children}
    </ul>
  );
}
