import { useEffect, useRef, type PointerEvent } from 'react';
import { written } from '../../state/beats/line';
import { pixelRatioOf } from '../../../ui/fit-canvas';
import { formatSince } from '../../../ui/format';
import { useLab } from '../../state/run/store';
import { useTimeSlider } from '../slider/time-slider';
import { pixelOf, timeAt } from '../time-axis';
import { usePlayhead } from '../use-playhead';
import { paint, readInk, type Ink } from './paint';
import type { Picture } from './picture';
import { useStoryChart } from './shot';
import styles from './story-chart.module.css';

/** The drawing, which is the timeline: a click jumps, dragging scrubs, and pointing tells what was there. */
export function Plot({ picture }: { picture: Picture }) {
  const { axis, width, heights } = picture;
  const headUs = useLab((state) => state.headUs);
  // Beyond the left end lies what came before: who drags on goes on.
  const timeOf = ({ clientX, currentTarget }: PointerEvent): number =>
    Math.max(0, Math.min(headUs, timeAt(axis, width, clientX - currentTarget.getBoundingClientRect().left)));
  const playhead = usePlayhead<HTMLDivElement>(axis, width);
  const slider = useTimeSlider('Timeline', timeOf, (cursorUs) => {
    useStoryChart.setState({ cursorUs });
  });
  return (
    <div {...slider} className={styles.plot} style={{ height: heights.all }}>
      <Drawing picture={picture} />
      <div ref={playhead} className={styles.playhead} style={{ height: heights.foot }} />
      <Cursor picture={picture} />
    </div>
  );
}

/** Drawn anew with every picture, and when the theme changes. */
function Drawing({ picture }: { picture: Picture }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const ink = useRef<Ink | null>(null);
  const latest = useRef(picture);
  useEffect(() => {
    latest.current = picture;
    draw(canvas.current, picture, (ink.current ??= readInk()));
  }, [picture]);
  useEffect(() => {
    const themed = new MutationObserver(() => {
      draw(canvas.current, latest.current, (ink.current = readInk()));
    });
    themed.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => {
      themed.disconnect();
    };
  }, []);
  return <canvas ref={canvas} className={styles.canvas} aria-hidden="true" />;
}

function draw(canvas: HTMLCanvasElement | null, picture: Picture, ink: Ink): void {
  const to = canvas?.getContext('2d');
  if (!canvas || !to) return;
  const ratio = pixelRatioOf(canvas);
  const [wide, tall] = [Math.round(picture.width * ratio), Math.round(picture.heights.all * ratio)];
  if (canvas.width !== wide || canvas.height !== tall) Object.assign(canvas, { width: wide, height: tall });
  to.setTransform(ratio, 0, 0, ratio, 0, 0);
  to.clearRect(0, 0, picture.width, picture.heights.all);
  paint(to, picture, ink);
}

const WORDS_WIDTH = 280;

/** The time that is pointed at, and what became of the requests that were asked then. */
function Cursor({ picture }: { picture: Picture }) {
  const us = useStoryChart((state) => state.cursorUs);
  if (us === null) return null;
  const { axis, width, heights } = picture;
  const x = pixelOf(axis, width, us);
  const column = picture.now.findLast(({ atUs }) => atUs <= us && us < picture.endUs);
  const own = picture.isOwn ? picture.subject.counted : null;
  const parts = column
    ? [
        `${written(column.up)} ${own?.opposite?.says ?? 'answered'}`,
        ...(column.down > 0 ? [`${written(column.down)} ${own?.says ?? 'failed'}`] : []),
        ...(column.beside > 0 ? [`${written(column.beside)} ${picture.beside}`] : []),
        ...(column.failed > 0 ? [`${column.failed} failed`] : []),
        ...(column.undecided > 0 ? [`${column.undecided} waiting`] : []),
      ]
    : [];
  return (
    <>
      <div
        className={styles.cursor}
        style={{ height: heights.foot, transform: `translateX(${x.toFixed(1)}px)` }}
      />
      <div
        className={styles.told}
        style={x + WORDS_WIDTH > width ? { right: Math.max(0, width - x + 8) } : { left: x + 8 }}
      >
        {`${formatSince(us)}${parts.length > 0 ? `: ${parts.join(', ')}` : ''}`}
      </div>
    </>
  );
}
