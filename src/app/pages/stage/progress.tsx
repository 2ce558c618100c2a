/** The progress indicator of a talk, and its button for the next stop (slide). */
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { actionOf, partOf, titleOf } from './script';
import styles from './stage.module.css';
import { goOn, standAt } from './talk';
import { BEFORE, isOver, usePhase, useTalk } from './talk-store';

/** A clickable dot for each stop, the current position, and what comes next. */
export function Progress() {
  const [talk, phase] = [useTalk(), usePhase()];
  const { stops, at, isMoving } = talk;
  const count = String(stops.length);
  const outside = isOver(talk) ? 'The end' : at === BEFORE ? `${count} stops` : null;
  const place = `${at + 1} of ${count}`;
  return (
    <>
      <div
        className={styles.dots}
        role="img"
        aria-label={outside ?? `Stop ${place}`}
        data-phase={isMoving ? 'moving' : phase}
      >
        {stops.map(({ part, index }, i) => (
          <i
            key={i}
            className={classes(
              i < at && styles.past,
              i === at && styles.here,
              i > 0 && index === 0 && part !== 'lessonStep' && styles.apart,
            )}
            title={titleOf(talk, i)}
            onClick={() => void standAt(i)}
          />
        ))}
      </div>
      <span>{outside ?? [place, partOf(talk, at)].filter(Boolean).join(' · ')}</span>
      <span className={styles.deed}>{!isMoving && actionOf(talk, phase)}</span>
    </>
  );
}

export function NextButton() {
  const [hasEnded, hasBegun] = [useTalk(isOver), useTalk(({ at }) => at !== BEFORE)];
  return (
    <Button look="primary" refusal={hasEnded ? 'The talk is over.' : null} onClick={() => void goOn()}>
      {hasBegun ? 'Next stop' : 'Start the talk'}
    </Button>
  );
}
