/** The progress bar that is shown while an outage plays. */
import { useLab } from '../../state/run/store';
import card from '../guide/guide-card.module.css';
import { describeSpeed } from '../timeline/speed';

/** How far the run has played between two times. */
export function PlaybackProgress({ fromUs, toUs }: { fromUs: number; toUs: number }) {
  const us = useLab(({ position }) => position.us);
  const speed = useLab((state) => state.speed);
  return (
    <p className={card.progress} aria-live="off">
      <progress aria-label="Played so far" max={Math.max(1, toUs - fromUs)} value={us - fromUs} />
      {describeSpeed(speed)}
    </p>
  );
}
