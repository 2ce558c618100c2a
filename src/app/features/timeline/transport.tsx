/** The playback bar at the bottom of a lab: play and step buttons, clock, timeline, speed menu, Undo and Reset. */
import { Pause, Play, RotateCcw } from 'lucide-react';
import { useEffect, useRef, type ReactElement } from 'react';
import { Button, IconButton } from '../../../ui/button';
import { formatMoment, formatSince } from '../../../drawing/text/format';
import { Tip } from '../../../ui/tip';
import { shortcutOf } from '../../state/actions/keys';
import { watchBaseline } from '../../state/run/baseline';
import { hasSlowMotion } from '../../state/lesson/paced';
import { controller } from '../../state/run/controller';
import { watchExperiment } from '../../state/run/experiments';
import { useHistory } from '../../state/run/history';
import { undo } from '../../state/run/log-changes';
import { watchOverlay } from '../../state/run/overlay';
import { useLab } from '../../state/run/store';
import { RESET_HELP, resetLab } from './reset';
import { SpeedMenu } from './speed-menu';
import { StepButtons } from './step-buttons';
import { Timeline } from './timeline';
import styles from './transport.module.css';

/** At this speed and below, tenths of a second would make the clock look stopped. */
const SLOW_MOTION = 0.06;

export function Transport(): ReactElement {
  const steps = useRef<HTMLDivElement>(null);
  useEffect(watchOverlay, []);
  useEffect(watchBaseline, []);
  useEffect(watchExperiment, []);
  return (
    <footer className={styles.bar} aria-label="Time">
      <PlayButton />
      <div ref={steps} className={styles.steps}>
        <StepButtons />
      </div>
      <Clock />
      <Timeline />
      <SpeedMenu offersSteps={() => steps.current?.offsetWidth === 0} />
      <UndoButton />
      <Tip text={RESET_HELP}>
        <Button look="ghost" className={styles.word} onClick={() => void resetLab()}>
          <RotateCcw size={14} aria-hidden="true" />
          Reset
        </Button>
      </Tip>
    </footer>
  );
}

function UndoButton(): ReactElement {
  const change = useHistory(({ past }) => past.at(-1)?.words);
  return (
    <IconButton
      label={change === undefined ? 'Undo' : `Undo ${change}`}
      shortcut={shortcutOf('undo')}
      refusal={change === undefined ? 'There is nothing to undo.' : null}
      look="ghost"
      className={styles.word}
      icon="Undo"
      onClick={() => void undo()}
    />
  );
}

function PlayButton() {
  const running = useLab((state) => state.life === 'running');
  const Icon = running ? Pause : Play;
  return (
    <IconButton
      label={running ? 'Pause' : 'Play'}
      shortcut="K"
      look="primary"
      className={styles.play}
      icon={<Icon size={16} fill="currentColor" />}
      onClick={() => {
        controller.togglePlay();
      }}
    />
  );
}

/** The current time. It is updated with every frame without a React render. */
function Clock() {
  const text = useRef<HTMLOutputElement>(null);
  // Its changes would flood a screen reader, which gets the time from the timeline.
  const isPlaying = useLab(({ life }) => life === 'running');
  useEffect(
    () =>
      controller.frames.subscribe(({ position: { us }, realSpeed }) => {
        if (!text.current) return;
        // During playback, digits beyond tenths of a second change too fast to read, except in slow motion.
        const isSlow = realSpeed <= SLOW_MOTION || hasSlowMotion(useLab.getState(), us);
        const timeText = isSlow ? formatMoment(us) : formatSince(us);
        if (text.current.textContent === timeText) return;
        text.current.textContent = timeText;
        text.current.style.setProperty('--characters', String(timeText.length));
      }),
    [],
  );
  return (
    <output
      ref={text}
      className={styles.clock}
      aria-label="Simulated time"
      aria-live="off"
      aria-hidden={isPlaying}
    >
      0.000 s
    </output>
  );
}
