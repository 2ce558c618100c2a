/** The results of a sweep as a table. */
import { Button } from '../../../ui/button';
import { formatReading } from '../../../drawing/charts/ticks';
import { knobTitle, formatKnobValue } from '../comparison/knob-differences';
import { openPoint } from './sweeps';
import { useLab } from '../../state/run/store';
import { describePoint, type SweepView } from './plot-data';
import styles from './sweep.module.css';

/** A row for each combination of knob values, with the statistics of the metric across seeds. */
export function PointTable({ view }: { view: SweepView }) {
  const { points, factor, unit, title, sweep } = view;
  const state = useLab.getState();
  const format = (value: number): string => formatReading(value * factor, unit);
  return (
    <div className={styles.scroll} tabIndex={0} role="region" aria-label={title}>
      <table className={styles.table}>
        <thead>
          <tr>
            {sweep.plan.axes.map(({ target }) => (
              <th key={target} scope="col">
                {knobTitle(state, target)}
              </th>
            ))}
            {['Mean', '95 % interval', '90 % of seeds', 'Seeds', ''].map((head) => (
              <th key={head} scope="col">
                {head === '' ? <span className="visually-hidden">Open</span> : head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {points.map((point) => {
            const { values, spread, number } = point;
            return (
              <tr key={number}>
                {sweep.plan.axes.map(({ target }, i) => (
                  <th key={target} scope="row">
                    {formatKnobValue(state, target, values[i] ?? '')}
                  </th>
                ))}
                <td>{format(spread.mean)}</td>
                <td>±{format(spread.margin)}</td>
                <td>
                  {format(spread.p5)} … {format(spread.p95)}
                </td>
                <td>{spread.count}</td>
                <td>
                  <Button
                    size="small"
                    aria-label={`Open ${describePoint(sweep, point)} as a run`}
                    onClick={() => void openPoint(sweep, number)}
                  >
                    Open
                  </Button>
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
