/** The timeline's seek bar, with marks for important events. Clicking or dragging moves the playhead. */
import { useRef, useState, type PointerEvent } from 'react';
import type { Mark } from '../../../protocol/messages';
import { drawnName } from '../../../scenario/text/input-label';
import { classes } from '../../../ui/classes';
import { cssPercent, formatMoment } from '../../../drawing/text/format';
import { useLab } from '../../state/run/store';
import { useChartView } from '../../charts/live/view';
import { formatRangeEnd } from '../../../drawing/charts/time-axis';
import { thinMarks } from '../../../drawing/charts/slider-range';
import { useTimeSlider } from '../../charts/slider/time-slider';
import styles from './timeline.module.css';
import { useNaming } from './use-timeline-clips';

export function Scrubber({ rangeUs }: { rangeUs: number }) {
  const bar = useRef<HTMLDivElement>(null);
  const [hoverUs, setHoverUs] = useState<number | null>(null);
  const headUs = useLab((state) => state.headUs);
  const marks = useLab((state) => state.marks);
  const naming = useNaming();
  const timeAt = (event: PointerEvent): number => {
    const bounds = bar.current?.getBoundingClientRect();
    if (!bounds) return 0;
    const fraction = Math.min(1, Math.max(0, (event.clientX - bounds.left) / bounds.width));
    return Math.min(headUs, fraction * rangeUs);
  };
  const slider = useTimeSlider('Timeline', timeAt, setHoverUs);
  return (
    <div {...slider} ref={bar} className={styles.scrubber}>
      <div className={styles.track} />
      <div className={styles.past} style={{ width: cssPercent(headUs, rangeUs) }} />
      <ShownRange rangeUs={rangeUs} headUs={headUs} />
      {thinMarks(marks, rangeUs).map((mark) => (
        <MarkDot
          key={`${mark.event} ${mark.node} ${mark.text}`}
          mark={mark}
          name={drawnName(naming, mark.node)}
          rangeUs={rangeUs}
        />
      ))}
      <span className={styles.end}>{formatRangeEnd(rangeUs)}</span>
      {hoverUs !== null && (
        <span className={styles.hover} style={{ left: cssPercent(hoverUs, rangeUs) }}>
          {formatMoment(hoverUs)}
        </span>
      )}
    </div>
  );
}

/** The part of the run that the charts show. */
function ShownRange({ rangeUs, headUs }: { rangeUs: number; headUs: number }) {
  const range = useChartView((view) => view.shown);
  if (!range) return null;
  const width = cssPercent(Math.max(0, Math.min(range.toUs, headUs) - range.fromUs), rangeUs);
  return <div className={styles.chartRange} style={{ left: cssPercent(range.fromUs, rangeUs), width }} />;
}

function MarkDot({ mark, name, rangeUs }: { mark: Mark; name: string; rangeUs: number }) {
  return (
    <span
      className={classes(styles.mark, styles[mark.kind])}
      style={{ left: cssPercent(mark.atUs, rangeUs) }}
      title={`${formatMoment(mark.atUs)}: ${name} ${mark.text}`}
    />
  );
}
