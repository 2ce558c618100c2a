/** The page layout that the list of challenges and the list of exercises share. */
import { Check } from 'lucide-react';
import { useEffect, type ReactNode } from 'react';
import { Link } from 'wouter';
import { StorageNote } from '../../features/backup/work-note';
import { FileDrop } from '../../features/commands/file-drop';
import page from '../class/class.module.css';
import { BrandMark } from '../shell/brand-mark';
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
  lead: string;
  /** An error message, such as why a link was not opened. */
  problem?: string;
  entries: readonly Entry[];
  /** The hint shown while a file is dragged over the page. */
  drop: string;
  /** Below the list. */
  children: ReactNode;
}

/** A numbered list of things to pass: the challenges, or the exercises. */
export function CoursePage({ title, lead, problem, entries, drop, children }: Props) {
  const open = entries.filter(({ isPassed }) => !isPassed);
  useEffect(() => {
    document.title = `${title} · Faultline`;
  }, [title]);
  return (
    <div className={page.page}>
      <header className={page.head}>
        <Link href="/">
          <BrandMark /> Faultline
        </Link>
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
          {lead}{' '}
          <b>
            {entries.length - open.length} of {entries.length} passed.
          </b>
        </p>
        <ol className={styles.list}>
          {entries.map((one, i) => (
            <li key={one.href}>
              <Link
                href={one.href}
                data-next={one === open[0] || undefined}
                data-passed={one.isPassed || undefined}
              >
                <span className={styles.number}>
                  {one.isPassed ? <Check size={16} aria-hidden="true" /> : i + 1}
                </span>
                <h2>{one.title}</h2>
                <p>{one.summary}</p>
                <small>
                  {one.note}
                  {!one.isPassed && (one.isBegun ? ' · begun' : one === open[0] && ' · start here')}
                </small>
              </Link>
            </li>
          ))}
        </ol>
        <div className={styles.row}>{children}</div>
        <StorageNote />
      </main>
      <FileDrop says={drop} />
      <Notices />
    </div>
  );
}
