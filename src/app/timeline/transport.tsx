import { Pause, Play, StepBack, StepForward } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { IconButton } from '../../ui/button';
import { formatMoment, formatSince } from '../format';
import { controller } from '../run/controller';
import { useLab } from '../run/store';
import { StoryChart } from '../story-chart/story-chart';
import { speedWords } from './speed';
import { TimeTools, ToolsButton } from './time-tools';
import styles from './transport.module.css';

/** The run over time, with the clock and the buttons that move it; below them, when asked for, the further tools. */
export function Transport() {
  return (
    <footer className={styles.transport} aria-label="Time">
      <StoryChart>
        <Clockwork />
      </StoryChart>
      <TimeTools />
    </footer>
  );
}

function Clockwork() {
  return (
    <div className={styles.clockwork}>
      <div className={styles.now}>
        <Clock />
        <Pace />
      </div>
      <div className={styles.buttons}>
        <PlayButton />
        <IconButton
          label="Back one event"
          shortcut="P"
          look="ghost"
          icon={<StepBack size={18} />}
          onClick={() => void controller.step('event', true)}
        />
        <IconButton
          label="Next event"
          shortcut="N"
          look="ghost"
          icon={<StepForward size={18} />}
          onClick={() => void controller.step('event')}
        />
        <ToolsButton />
      </div>
    </div>
  );
}

function PlayButton() {
  const running = useLab((state) => state.life === 'running');
  return (
    <IconButton
      label={running ? 'Pause' : 'Play'}
      shortcut="K"
      look="primary"
      className={styles.play}
      icon={running ? <Pause size={20} fill="currentColor" /> : <Play size={20} fill="currentColor" />}
      onClick={() => {
        controller.togglePlay();
      }}
    />
  );
}

/** The speed that is reached, when the run does not play in real time. */
function Pace() {
  const real = useLab((state) => (state.life === 'running' ? state.realSpeed : 0));
  const asked = useLab((state) => state.speed);
  const adaptive = useLab((state) => state.adaptive);
  const isStepping = useLab((state) => state.step !== null);
  const isOther = real > 0 && (adaptive || real < asked * 0.8);
  if (isStepping || (!isOther && asked === 1)) return null;
  const speed = isOther ? real : asked;
  const name = isOther && !adaptive ? 'your device lags' : speed < 1 ? 'slow motion' : 'fast forward';
  return (
    <span
      className={styles.pace}
      title="Speed of the simulation, compared with real time. Change it under More."
    >
      <b>{isOther && adaptive ? 'adaptive pace' : name}</b> {speedWords(speed)}
    </span>
  );
}

/** The current time. It is updated with every frame without a React render. */
function Clock() {
  const text = useRef<HTMLOutputElement>(null);
  // A step of less than a millisecond takes more digits to be seen.
  const isFine = useLab(({ step }) => step !== null && Math.abs(step.to.us - step.from.us) < 1000);
  useEffect(
    () =>
      controller.frames.subscribe(({ position: { us }, realSpeed }) => {
        if (!text.current) return;
        if (isFine) text.current.textContent = `${(us / 1_000_000).toFixed(6)} s`;
        // While time runs, nobody can read more than tenths.
        else text.current.textContent = realSpeed > 0 ? formatSince(us) : formatMoment(us);
      }),
    [isFine],
  );
  return (
    <output ref={text} className={styles.clock} aria-label="Simulated time" aria-live="off">
      0.000 s
    </output>
  );
}
