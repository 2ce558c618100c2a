import type { ReactNode } from 'react';
import { part } from '../loading/part';
import { BrandMark } from '../shell/brand-mark';
import { Notices } from '../shell/notices';
import { ThemeButton } from '../shell/theme-button';
import styles from './gallery.module.css';

const Drop = part('The place for files', async () => (await import('./drop')).Drop, {
  waiting: null,
  frame: () => null,
});

/** The bar at the top of a page without a lab. It stays in sight, and so do its notices. */
export function Head({ children }: { children: ReactNode }) {
  return (
    <header className={styles.head}>
      <BrandMark />
      <span className={styles.brand}>Faultline</span>
      {children}
      <ThemeButton />
      <Drop />
      <div className={styles.notices}>
        <Notices />
      </div>
    </header>
  );
}
