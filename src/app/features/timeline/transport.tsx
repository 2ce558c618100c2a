import { Pause, Play, StepBack, StepForward } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { IconButton } from '../../../ui/button';
import { formatMoment, formatSince } from '../../../ui/format';
import { controller } from '../../state/run/controller';
import { hasProtocol, takeStep } from '../../state/run/steps';
import { useLab } from '../../state/run/store';
import { StoryChart } from '../../charts/story-chart/story-chart';
import { BookmarkFlags } from './bookmarks';
import { speedWords } from './speed';
import { TimeTools, ToolsButton } from './time-tools';
import styles from './transport.module.css';

/** The run over time, with the clock and the buttons that move it; below them, when asked for, the further tools. */
export function Transport({ isSlim = false }) {
  return (
    <footer className={styles.transport} aria-label="Time">
      <StoryChart isSlim={isSlim} Flags={BookmarkFlags}>
        <Clockwork isSlim={isSlim} />
      </StoryChart>
      <TimeTools />
    </footer>
  );
}

function Clockwork({ isSlim }: { isSlim: boolean }) {
  const step = useLab(hasProtocol) ? 'step' : 'event';
  const isStepping = useLab((state) => state.step !== null);
  return (
    <div className={isSlim ? styles.slim : styles.clockwork}>
      <div className={styles.now}>
        <Clock />
        {!(isSlim && isStepping) && <Pace />}
      </div>
      <div className={styles.buttons}>
        <PlayButton isMain={!isSlim} />
        <IconButton
          label={`Back one ${step}`}
          shortcut="P"
          look="ghost"
          icon={<StepBack size={18} />}
          onClick={() => void takeStep('step', true)}
        />
        <IconButton
          label={`Next ${step}`}
          shortcut="N"
          look="ghost"
          icon={<StepForward size={18} />}
          onClick={() => void takeStep('step')}
        />
        <ToolsButton />
      </div>
    </div>
  );
}

function PlayButton({ isMain }: { isMain: boolean }) {
  const running = useLab((state) => state.life === 'running');
  return (
    <IconButton
      label={running ? 'Pause' : 'Play'}
      shortcut="K"
      look={isMain ? 'primary' : 'ghost'}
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
  if (isStepping)
    return (
      <span className={styles.pace}>
        <b>paused</b> step by step
      </span>
    );
  if (!isOther && asked === 1) return null;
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
  useEffect(
    () =>
      controller.frames.subscribe(({ position: { us }, realSpeed }) => {
        if (!text.current) return;
        // While time runs, nobody can read more than tenths.
        const words = realSpeed > 0 ? formatSince(us) : formatMoment(us);
        if (text.current.textContent !== words) text.current.textContent = words;
      }),
    [],
  );
  return (
    <output ref={text} className={styles.clock} aria-label="Simulated time" aria-live="off">
      0.000 s
    </output>
  );
}
