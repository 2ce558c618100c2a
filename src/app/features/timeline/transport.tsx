/** The playback bar at the bottom of a lab: play and step buttons, clock, timeline, speed and toolbar. */
import { Pause, Play } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { IconButton } from '../../../ui/button';
import { formatMoment, formatSince } from '../../../ui/format';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { describeSpeed } from './speed';
import { SpeedMenu } from './speed-menu';
import { StepButtons } from './step-buttons';
import { Timeline } from './timeline';
import { TimeTools, ToolsButton } from './time-tools';
import styles from './transport.module.css';

export function Transport({ isSlim = false }) {
  return (
    <footer aria-label="Time">
      <div className={styles.bar}>
        <PlayButton isMain={!isSlim} />
        <StepButtons />
        <Clock />
        <Timeline />
        <div className={styles.speed}>
          <Pace />
          <SpeedMenu />
        </div>
        <ToolsButton />
      </div>
      <TimeTools />
    </footer>
  );
}

function PlayButton({ isMain }: { isMain: boolean }) {
  const running = useLab((state) => state.life === 'running');
  const Icon = running ? Pause : Play;
  return (
    <IconButton
      label={running ? 'Pause' : 'Play'}
      shortcut="K"
      look={isMain ? 'primary' : 'ghost'}
      className={styles.play}
      icon={<Icon size={16} fill="currentColor" />}
      onClick={() => {
        controller.togglePlay();
      }}
    />
  );
}

/** Labels the actual playback speed when it is not real time. */
function Pace() {
  const actualSpeed = useLab((state) => (state.life === 'running' ? state.realSpeed : 0));
  const requestedSpeed = useLab((state) => state.speed);
  const adaptive = useLab((state) => state.adaptive);
  const isStepping = useLab((state) => state.step !== null);
  const differsFromRequested = actualSpeed > 0 && (adaptive || actualSpeed < requestedSpeed * 0.8);
  if (isStepping)
    return (
      <span className={styles.pace}>
        <b>paused</b> step by step
      </span>
    );
  if (!differsFromRequested && requestedSpeed === 1) return null;
  const speed = differsFromRequested ? actualSpeed : requestedSpeed;
  const name =
    differsFromRequested && !adaptive ? 'your device lags' : speed < 1 ? 'slow motion' : 'fast forward';
  return (
    <span className={styles.pace} title="Speed of the simulation, compared with real time. ">
      <b>{differsFromRequested && adaptive ? 'adaptive speed' : name}</b> {describeSpeed(speed)}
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
        // During playback, digits beyond tenths of a second change too fast to read.
        const timeText = realSpeed > 0 ? formatSince(us) : formatMoment(us);
        if (text.current.textContent !== timeText) text.current.textContent = timeText;
      }),
    [],
  );
  return (
    <output ref={text} className={styles.clock} aria-label="Simulated time" aria-live="off">
      0.000 s
    </output>
  );
}
