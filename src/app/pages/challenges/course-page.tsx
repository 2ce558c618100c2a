/** The page layout that the list of challenges and the list of exercises share. */
import { Check } from 'lucide-react';
import { useEffect, type ReactNode } from 'react';
import { Link } from 'wouter';
import { StorageNote } from '../../features/backup/storage-note';
import { FileDrop } from '../../features/commands/file-drop';
import page from '../class/class.module.css';
import { BrandMark } from '../shell/brand-mark';
import { HelpButton } from '../shell/help-button';
import { Notices } from '../shell/notices';
import { ThemeButton } from '../shell/theme-button';
import styles from './challenges.module.css';

interface Entry {
  href: string;
  title: string;
  summary: string;
  note: string;
  isBegun: boolean;
  isPassed: boolean;
}

interface Props {
  title: string;
  intro: string;
  /** An error message, such as why a link was not opened. */
  problem?: string;
  entries: readonly Entry[];
  /** The hint shown while a file is dragged over the page. */
  dropHint: string;
  /** Below the list. */
  children: ReactNode;
}

/** A numbered list of things to pass: the challenges, or the exercises. */
export function CoursePage({ title, intro, problem, entries, dropHint, children }: Props) {
  const unpassed = entries.filter(({ isPassed }) => !isPassed);
  useEffect(() => {
    document.title = `${title} · Faultline`;
  }, [title]);
  return (
    <div className={page.page}>
      <header className={page.head}>
        <Link href="/">
          <BrandMark /> Faultline
        </Link>
        <HelpButton />
        <ThemeButton />
      </header>
      <main className={page.main}>
        <h1>{title}</h1>
        {problem && (
          <div role="alert" className={styles.bad}>
            {problem}
          </div>
        )}
        <p className={styles.lead}>
          {intro}{' '}
          <b>
            {entries.length - unpassed.length} of {entries.length} passed.
          </b>
        </p>
        <ol className={styles.list}>
          {entries.map((entry, i) => (
            <li key={entry.href}>
              <Link
                href={entry.href}
                data-next={entry === unpassed[0] || undefined}
                data-passed={entry.isPassed || undefined}
              >
                <span className={styles.number}>
                  {entry.isPassed ? <Check size={16} aria-hidden="true" /> : i + 1}
                </span>
                <h2>{entry.title}</h2>
                <p>{entry.summary}</p>
                <small>
                  {entry.note}
                  {!entry.isPassed && (entry.isBegun ? ' · begun' : entry === unpassed[0] && ' · start here')}
                </small>
              </Link>
            </li>
          ))}
        </ol>
        <div className={styles.row}>{children}</div>
        <StorageNote />
      </main>
      <FileDrop says={dropHint} />
      <Notices />
    </div>
  );
}
