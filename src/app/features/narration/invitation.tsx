/** The introductory narration for a user-built system. */
import { useEffect, useState } from 'react';
import type { NarrationPart } from '../../../protocol/messages';
import { briefForm, capitalizeSentence, say } from '../../../run/shared/narration-parts';
import { codeFailure } from './code-failure';
import { readingMs } from '../../state/reading-time';
import styles from './narration-bar.module.css';
import { NarrationText } from './narration-text';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';

/** While the run plays, the text is refreshed this often, or when it has been read. */
const POLL_MS = 3_000;
/** Avoids a request for each position while the playhead is dragged. */
const DEBOUNCE_MS = 150;

/** Shown before any fault is injected. If requests or user code fail even so, it explains why. */
export function OwnSystemIntro() {
  const title = useLab(({ lab }) => lab?.scenario.title);
  const spec = useLab((state) => state.spec);
  const pausedAtUs = useLab(({ life, position }) => (life === 'running' ? null : position.us));
  const codeError = useLab(codeFailure);
  const [failureText, setFailureText] = useState<readonly NarrationPart[] | null>(null);
  useEffect(() => {
    let isActive = true;
    const poll = (): void =>
      void controller.tryRequest('failing', {}).then((parts) => {
        if (!isActive) return;
        const isPlaying = pausedAtUs === null;
        const shown = parts && isPlaying ? say`${capitalizeSentence(briefForm(parts))}.` : parts;
        setFailureText(shown);
        if (isPlaying) timer = setTimeout(poll, Math.max(POLL_MS, readingMs({ parts: shown ?? [] })));
      });
    let timer = setTimeout(poll, pausedAtUs === null ? 0 : DEBOUNCE_MS);
    return () => {
      isActive = false;
      clearTimeout(timer);
    };
  }, [spec, pausedAtUs]);
  if (codeError)
    return (
      <>
        <b>It fails without a fault:</b> {codeError}
      </>
    );
  if (failureText) return <NarrationText parts={failureText} isBad />;
  return (
    <>
      {title}. <span className={styles.try}>Click a component to break it.</span>
    </>
  );
}
