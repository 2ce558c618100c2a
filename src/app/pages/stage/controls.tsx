/** The buttons of the stage. They fade while the speaker uses the remote. */
import { useEffect, useState, type ReactNode, type RefObject } from 'react';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { useMedia } from '../../../ui/use-media';
import { isRegularLab } from '../../features/share/title';
import { useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import { TOUCH_SCREEN } from '../../state/sheet';
import { leaveStage } from '../../state/stage';
import { Notices } from '../shell/notices';
import { CodeButton } from './code-button';
import { BackButton, NextButton } from './progress';
import { SpeakerNotes } from './speaker-notes';
import styles from './stage.module.css';
import { useTalk } from './talk-store';

/** The controls fade after this time without a move of the pointer. */
const FADE_AFTER_MS = 5_000;

export function Controls({
  stage,
  children,
}: {
  stage: RefObject<HTMLElement | null>;
  children?: ReactNode;
}) {
  const isTouch = useMedia(TOUCH_SCREEN);
  const isLab = useLab(isRegularLab);
  const hasArrived = useShare((share) => share.hasArrived);
  const hasTalk = (useTalk(({ slides }) => slides.length > 0) || isLab) && hasArrived;
  const [isShown, setShown] = useState(true);
  useEffect(() => {
    let timer = setTimeout(setShown, FADE_AFTER_MS, false);
    const show = (): void => {
      setShown(true);
      clearTimeout(timer);
      timer = setTimeout(setShown, FADE_AFTER_MS, false);
    };
    window.addEventListener('pointermove', show);
    // The speaker is using the remote, so hide the buttons that cover the diagram.
    const unsubscribe = useTalk.subscribe(({ at }, before) => {
      if (at !== before.at && !document.querySelector('[aria-label="Controls"]:hover')) setShown(false);
    });
    return () => {
      unsubscribe();
      clearTimeout(timer);
      window.removeEventListener('pointermove', show);
    };
  }, []);
  return (
    <div
      className={classes(styles.controls, !isShown && !isTouch && styles.faded)}
      role="group"
      aria-label="Controls"
      onClick={({ detail, currentTarget }) => {
        // A clicked button would show its focus at the remote's next key, and keep the controls from fading.
        if (detail > 0 && currentTarget.contains(document.activeElement))
          stage.current?.focus({ preventScroll: true });
      }}
    >
      <Notices />
      <span className={styles.keys}>
        {hasTalk || !hasArrived
          ? 'PageDown: next · PageUp: back · N: one step · Home: this slide again'
          : 'Click a component to break it · K: play or pause'}{' '}
        {isLab && '· C: code '}· B: blank · F5: full screen
      </span>
      {hasTalk && isTouch && <BackButton />}
      {hasTalk && <NextButton />}
      <span className={styles.forSpeaker}>
        <CodeButton />
        <SpeakerNotes stage={stage} />
        {children}
      </span>
      <Button onClick={leaveStage}>Leave the stage</Button>
    </div>
  );
}
