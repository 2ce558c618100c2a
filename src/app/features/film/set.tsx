/** The page that is rendered in the hidden iframe and captured for each frame of a film. */
import { useEffect, useRef } from 'react';
import { useSize } from '../../../ui/use-size';
import { AllCharts } from '../../charts/live/chart-row';
import { ViewLayout } from '../../views/view-layout';
import { formatSince } from '../../../drawing/text/format';
import { useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import styles from './set.module.css';
import type { RenderIframe } from './film-spec';
import { FILM_SIZE } from './frame-times';
import { prepareFilm, useFilmFrame } from './render-frames';

const DIAGRAM_SIZE = { width: FILM_SIZE.width - 32, height: FILM_SIZE.height - 206 };

/** Shows the diagram, the narration, the clock and the charts. */
export function FilmPage() {
  const root = useRef<HTMLDivElement>(null);
  const diagram = useRef<HTMLDivElement>(null);
  const height = useSize(diagram)?.height ?? DIAGRAM_SIZE.height;
  const hasArrived = useShare((share) => share.hasArrived);
  const { shot: filmSpec, line: caption, row: chartRow } = useFilmFrame();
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
        {filmSpec && <ViewLayout width={DIAGRAM_SIZE.width} {...filmSpec.shown} />}
      </div>
      <div className={styles.caption}>
        <p>
          {caption.map(({ text, link }, i) =>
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
        {filmSpec && chartRow && <AllCharts row={chartRow} lab={filmSpec.lab} />}
      </div>
    </div>
  );
}
