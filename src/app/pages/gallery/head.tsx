/** The header of pages that have no open lab. */
import type { ReactNode } from 'react';
import { BrandMark } from '../shell/brand-mark';
import { Notices } from '../shell/notices';
import { ThemeButton } from '../shell/theme-button';
import styles from './gallery.module.css';
import { Drop, HelpButton } from './lazy-components';

/** It stays visible while the page scrolls, and so do its notices. */
export function Head({ children }: { children: ReactNode }) {
  return (
    <header className={styles.head}>
      <BrandMark />
      <span className={styles.brand}>Faultline</span>
      {children}
      <span className={styles.help}>
        <HelpButton />
      </span>
      <ThemeButton />
      <Drop />
      <div className={styles.notices}>
        <Notices />
      </div>
    </header>
  );
}
