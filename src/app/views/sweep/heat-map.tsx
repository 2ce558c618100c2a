/** The heat map for a sweep over two knobs. */
import { counted } from '../../../scenario/text/wording';
import { formatReading } from '../../../drawing/charts/ticks';
import { knobTitle, formatKnobValue } from '../comparison/knob-differences';
import { openPoint } from './sweeps';
import { useLab } from '../../state/run/store';
import { describePoint, type SweepView } from './plot-data';
import styles from './sweep.module.css';

/** The result for two knobs, one per axis. A stronger colour means a higher mean. */
export function HeatMap({ view }: { view: SweepView }) {
  const { points, factor, unit, title, sweep } = view;
  const [rowAxis, columnAxis] = sweep.plan.axes;
  if (!rowAxis || !columnAxis) return null;
  const state = useLab.getState();
  const means = points.map(({ spread }) => spread.mean).filter((mean) => Number.isFinite(mean));
  const [low, high] = [Math.min(...means), Math.max(...means)];
  const strength = (mean: number): number => (high > low ? (mean - low) / (high - low) : 0);
  return (
    <div className={styles.scroll} tabIndex={0} role="region" aria-label={title}>
      <table className={styles.heat}>
        <caption className={styles.note}>
          {knobTitle(state, rowAxis.target)} down, {knobTitle(state, columnAxis.target)} across
        </caption>
        <thead>
          <tr>
            <td />
            {columnAxis.values.map((value) => (
              <th key={String(value)} scope="col">
                {formatKnobValue(state, columnAxis.target, value)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rowAxis.values.map((value, row) => (
            <tr key={String(value)}>
              <th scope="row">{formatKnobValue(state, rowAxis.target, value)}</th>
              {columnAxis.values.map((_, column) => {
                const point = points[row * columnAxis.values.length + column];
                const mean = point?.spread.mean ?? NaN;
                if (!point || Number.isNaN(mean)) return <td key={column}>–</td>;
                const text = formatReading(mean * factor, unit);
                return (
                  <td key={column}>
                    <button
                      type="button"
                      className={styles.cell}
                      style={{ ['--strength' as string]: `${(strength(mean) * 55).toFixed(0)}%` }}
                      aria-label={`${describePoint(sweep, point)}: ${text}. Open as a run`}
                      title={`±${formatReading(point.spread.margin * factor, unit)}, ${counted(point.spread.count, 'seed')}`}
                      onClick={() => void openPoint(sweep, point.number)}
                    >
                      {text}
                    </button>
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
