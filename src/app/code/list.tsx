import { Check } from 'lucide-react';
import { useEffect } from 'react';
import { Link } from 'wouter';
import { exercises } from '../../exercises/list';
import { counted } from '../../scenario/wording';
import styles from '../challenges/challenges.module.css';
import { FileDrop } from '../commands/file-drop';
import page from '../guide/class/class.module.css';
import { BrandMark } from '../shell/brand-mark';
import { Notices } from '../shell/notices';
import { ThemeButton } from '../shell/theme-button';
import { keptCode } from './drafts';
import { usePassed } from './use-passed';

export function ExerciseList({ problem }: { problem: string }) {
  const passed = usePassed();
  const next = exercises.find(({ id }) => !passed.has(id))?.id;
  useEffect(() => {
    document.title = 'Write your own node · Faultline';
  }, []);
  return (
    <div className={page.page}>
      <header className={page.head}>
        <Link href="/">
          <BrandMark /> Faultline
        </Link>
        <ThemeButton />
      </header>
      <main className={page.main}>
        <h1>Write your own node</h1>
        {problem && (
          <div role="alert" className={styles.bad}>
            {problem}
          </div>
        )}
        <p className={styles.lead}>
          Write one node in JavaScript or TypeScript. We run several of it under faults, and show you the
          moment at which it breaks.{' '}
          <b>
            {passed.size} of {exercises.length} passed.
          </b>
        </p>
        <ol className={styles.list}>
          {exercises.map(({ id, number, title, summary, nodes }) => (
            <li key={id}>
              <Link
                href={`/code/${id}`}
                data-next={id === next || undefined}
                data-passed={passed.has(id) || undefined}
              >
                <span className={styles.number}>
                  {passed.has(id) ? <Check size={16} aria-hidden="true" /> : number}
                </span>
                <h2>{title}</h2>
                <p>{summary}</p>
                <small>
                  {passed.has(id)
                    ? 'Passed'
                    : `${counted(nodes, 'node')}${keptCode(id) ? ' · begun' : id === next ? ' · start here' : ''}`}
                </small>
              </Link>
            </li>
          ))}
        </ol>
        <div className={styles.row}>
          <p>
            Your code stays in this browser. In a terminal, <code>faultline test</code> makes the same check.
            Results go into the <Link href="/class">table of a class</Link>.
          </p>
        </div>
      </main>
      <FileDrop says="Drop a recording or results to open them" />
      <Notices />
    </div>
  );
}
