/** The clickable dot that the sweep's plots draw for each combination of knob values. */
import { counted } from '../../../scenario/text/wording';
import { formatReading } from '../../../drawing/charts/ticks';
import { openPoint, type SweepPoint } from './sweeps';
import { describePoint, type SweepView } from './plot-data';
import styles from './sweep.module.css';

interface PointMarkProps {
  view: SweepView;
  point: SweepPoint;
  x: number;
  y: number;
}

/** The mean of a point. A click on it opens its first run. */
export function PointMark({ view, point, x, y }: PointMarkProps) {
  const { sweep, factor, unit } = view;
  const { mean, margin, count } = point.spread;
  const format = (value: number): string => formatReading(value * factor, unit);
  const says = `${describePoint(sweep, point)}: ${format(mean)}`;
  const openRun = (): void => void openPoint(sweep, point.number);
  return (
    <circle
      className={styles.point}
      cx={x}
      cy={y}
      r={5}
      role="button"
      tabIndex={0}
      aria-label={`${says}. Open as a run`}
      onClick={openRun}
      onKeyDown={(event) => {
        if (event.key !== 'Enter') return;
        event.stopPropagation();
        openRun();
      }}
    >
      <title>{`${says} ±${format(margin)}, ${counted(count, 'seed')}`}</title>
    </circle>
  );
}
