/** What the receiver of a talk sees after leaving the stage: its slides, and the way to a copy of their own. */
import { useState } from 'react';
import { navigate } from 'wouter/use-hash-location';
import { isRunSlide, type Talk } from '../../../scenario/formats/talks/talk';
import { counted } from '../../../scenario/text/wording';
import { Button } from '../../../ui/button';
import { slideTitle } from '../../features/talk/slide-title';
import { keepTalk } from '../../features/talk/store';
import { TALKS_PATH } from '../../state/talks';
import { Drop } from '../gallery/drop';
import { HelpButton } from '../shell/help-button';
import { Notices } from '../shell/notices';
import styles from './overview.module.css';

export function KeepButton({ talk }: { talk: Talk }) {
  const [problem, setProblem] = useState<string | null>(null);
  const keep = (): void => {
    const refusal = keepTalk(talk);
    setProblem(refusal);
    if (refusal === null) navigate(TALKS_PATH);
  };
  return (
    <>
      <Button onClick={keep}>Edit a copy</Button>
      {problem !== null && <span role="alert">{problem}</span>}
    </>
  );
}

export function Overview({ talk, present }: { talk: Talk; present: (index: number) => void }) {
  return (
    <main className={styles.overview} tabIndex={-1} data-takes-focus>
      <a href="#/">Faultline: all labs</a>
      <Drop />
      <Notices />
      <h1>{talk.title || 'A talk'}</h1>
      <div className={styles.buttons}>
        <Button
          look="primary"
          onClick={() => {
            present(0);
          }}
        >
          Present
        </Button>
        <KeepButton talk={talk} />
        <HelpButton />
        <span>{counted(talk.slides.length, 'slide')}</span>
      </div>
      <ol aria-label="Slides">
        {talk.slides.map((slide, index) => (
          <li key={index}>
            <button
              type="button"
              onClick={() => {
                present(index);
              }}
            >
              {isRunSlide(slide) ? slideTitle(slide) : <b>{slideTitle(slide)}</b>}
            </button>
          </li>
        ))}
      </ol>
    </main>
  );
}
