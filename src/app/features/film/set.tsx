/** The page that is rendered in the hidden iframe and captured for each frame of a film. */
import { useEffect, useRef } from 'react';
import { useSize } from '../../../ui/use-size';
import { AllCharts } from '../../charts/live/chart-row';
import { Picture } from '../../views/picture';
import { formatSince } from '../../../ui/format';
import { useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import styles from './set.module.css';
import type { SetFrame } from './shot';
import { FILM } from './stretch';
import { prepare, useTaken } from './take';

const ROOM = { width: FILM.width - 32, height: FILM.height - 206 };

/** Shows the diagram, the narration, the clock and the charts. */
export function FilmSet() {
  const set = useRef<HTMLDivElement>(null);
  const picture = useRef<HTMLDivElement>(null);
  const height = useSize(picture)?.height ?? ROOM.height;
  const hasArrived = useShare((share) => share.hasArrived);
  const { shot, line, row } = useTaken();
  const clock = useLab(({ position }) => formatSince(position.us));
  useEffect(() => {
    const frame = window.frameElement as SetFrame;
    if (hasArrived && set.current) frame.onReady(prepare(frame.shot, set.current));
  }, [hasArrived]);
  return (
    <div ref={set} className={styles.set} style={FILM}>
      <div
        ref={picture}
        className={styles.picture}
        style={{ width: ROOM.width, minHeight: ROOM.height, scale: Math.min(1, ROOM.height / height) }}
      >
        {shot && <Picture width={ROOM.width} {...shot.shown} />}
      </div>
      <div className={styles.line}>
        <p>
          {line.map(({ text, link }, i) =>
            link ? (
              <b key={i} className={'asked' in link ? styles.bad : undefined}>
                {text}
              </b>
            ) : (
              text
            ),
          )}
        </p>
        <span>{clock}</span>
      </div>
      <div className={styles.charts}>
        {shot && row && <AllCharts row={row} lab={shot.lab} isLow={false} />}
      </div>
    </div>
  );
}
