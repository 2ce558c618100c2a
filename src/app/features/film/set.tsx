/** The page that is rendered in the hidden iframe and captured for each frame of a film. */
import { useEffect, useRef } from 'react';
import { useSize } from '../../../ui/use-size';
import { AllCharts } from '../../charts/live/chart-row';
import { ViewLayout } from '../../views/picture';
import { formatSince } from '../../../ui/format';
import { useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import styles from './set.module.css';
import type { RenderIframe } from './shot';
import { FILM_SIZE } from './frame-times';
import { prepareFilm, useFilmFrame } from './render-frames';

const DIAGRAM_SIZE = { width: FILM_SIZE.width - 32, height: FILM_SIZE.height - 206 };

/** Shows the diagram, the narration, the clock and the charts. */
export function FilmPage() {
  const root = useRef<HTMLDivElement>(null);
  const diagram = useRef<HTMLDivElement>(null);
  const height = useSize(diagram)?.height ?? DIAGRAM_SIZE.height;
  const hasArrived = useShare((share) => share.hasArrived);
  const { shot, line, row } = useFilmFrame();
  const clock = useLab(({ position }) => formatSince(position.us));
  useEffect(() => {
    const frame = window.frameElement as RenderIframe;
    if (hasArrived && root.current) frame.onReady(prepareFilm(frame.shot, root.current));
  }, [hasArrived]);
  return (
    <div ref={root} className={styles.page} style={FILM_SIZE}>
      <div
        ref={diagram}
        className={styles.diagram}
        style={{
          width: DIAGRAM_SIZE.width,
          minHeight: DIAGRAM_SIZE.height,
          scale: Math.min(1, DIAGRAM_SIZE.height / height),
        }}
      >
        {shot && <ViewLayout width={DIAGRAM_SIZE.width} {...shot.shown} />}
      </div>
      <div className={styles.caption}>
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
