import { Check } from 'lucide-react';
import { useEffect } from 'react';
import { Link } from 'wouter';
import { CHALLENGES } from '../../challenges/list/index';
import { euros } from '../../challenges/words';
import { Button } from '../../ui/button';
import { FileDrop } from '../commands/file-drop';
import { pickScenarioFile } from '../commands/pick-file';
import page from '../guide/class/class.module.css';
import { BrandMark } from '../shell/brand-mark';
import { Notices } from '../shell/notices';
import { ThemeButton } from '../shell/theme-button';
import styles from './challenges.module.css';
import { keptFor } from './kept';

export function ChallengeList({ problem }: { problem?: string }) {
  const all = CHALLENGES.map((challenge) => ({ ...challenge, ...keptFor(challenge) }));
  const open = all.filter(({ best }) => best === null);
  useEffect(() => {
    document.title = 'Challenges · Faultline';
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
        <h1>Challenges</h1>
        {problem && (
          <div role="alert" className={styles.bad}>
            {problem}
          </div>
        )}
        <p className={styles.lead}>
          Draw a system that meets the targets within the budget. Then we try to break it, thirty times.{' '}
          <b>
            {all.length - open.length} of {all.length} passed.
          </b>
        </p>
        <ol className={styles.list}>
          {all.map(({ id, title, brief, budget, best, design }, i) => (
            <li key={id}>
              <Link
                href={`/challenges/${id}`}
                data-next={id === open[0]?.id || undefined}
                data-passed={best !== null || undefined}
              >
                <span className={styles.number}>
                  {best === null ? i + 1 : <Check size={16} aria-hidden="true" />}
                </span>
                <h2>{title}</h2>
                <p>{brief}</p>
                <small>
                  {best === null
                    ? `Budget ${euros(budget)}${design ? ' · begun' : id === open[0]?.id ? ' · start here' : ''}`
                    : `Passed for ${euros(best)}`}
                </small>
              </Link>
            </li>
          ))}
        </ol>
        <div className={styles.row}>
          <p>
            To make your own, run <Link href="/build">a system</Link>, break it, and choose <i>Share</i>, then{' '}
            <i>Make a challenge of this</i>. Results go into the <Link href="/class">table of a class</Link>.
          </p>
          <Button onClick={pickScenarioFile}>Open a challenge file…</Button>
        </div>
      </main>
      <FileDrop says="Drop the file of a challenge" />
      <Notices />
    </div>
  );
}
