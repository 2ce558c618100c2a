/** Common parts of all views: a sentence when there is nothing to show, and an explanation of the marks. */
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

/** A view that stands beside the cards of a first picture: a title, and little else. */
export function Aside({ label, title, children }: { label: string; title: string; children: ReactNode }) {
  return (
    <section className={styles.aside} aria-label={label} tabIndex={0}>
      <h2>{title}</h2>
      {children}
    </section>
  );
}

/** The meaning of the marks, as list items. */
export function KeyList({ children }: { children: ReactNode }) {
  return (
    <ul className={styles.key} aria-label="Key">
      {children}
    </ul>
  );
}
