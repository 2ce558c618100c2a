/** The dot plot for a sweep over one knob with discrete choices. */
import { useRef } from 'react';
import { formatReading, formatValueTick, axisFractionOf, valueScale } from '../../../drawing/charts/ticks';
import { useSize } from '../../../ui/use-size';
import { knobTitle, formatKnobValue } from '../comparison/knob-differences';
import { useLab } from '../../state/run/store';
import { PointMark } from './point-mark';
import { extentOf, type SweepView } from './plot-data';
import styles from './sweep.module.css';

const ROW_HEIGHT = 28;
const HEADER_HEIGHT = 22;
const LABEL_WIDTH = 176;
const VALUE_WIDTH = 64;

/** Plots a row for each choice: the mean, with a whisker from the 5th to the 95th percentile across seeds. */
export function RowPlot({ view }: { view: SweepView }) {
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const { points, factor, unit, title, sweep } = view;
  const state = useLab.getState();
  const target = sweep.plan.axes[0]?.target ?? '';
  const scale = valueScale(extentOf(view), null);
  const height = HEADER_HEIGHT + points.length * ROW_HEIGHT;
  const toX = (value: number): number =>
    LABEL_WIDTH + axisFractionOf(scale, value) * Math.max(0, width - LABEL_WIDTH - VALUE_WIDTH);
  return (
    <div ref={box} className={styles.plot}>
      <svg width={width} height={height} role="group" aria-label={`${title} by ${knobTitle(state, target)}`}>
        {scale.ticks.map((tick) => (
          <g key={tick}>
            <line className={styles.grid} x1={toX(tick)} x2={toX(tick)} y1={HEADER_HEIGHT} y2={height} />
            <text className={styles.tick} x={toX(tick)} y={HEADER_HEIGHT - 8} textAnchor="middle">
              {formatValueTick(tick, unit)}
            </text>
          </g>
        ))}
        {points.map((point, index) => {
          const y = HEADER_HEIGHT + (index + 0.5) * ROW_HEIGHT;
          const { count, mean, p5, p95 } = point.spread;
          return (
            <g key={point.number}>
              <text className={styles.rowLabel} x={LABEL_WIDTH - 12} y={y + 4} textAnchor="end">
                {formatKnobValue(state, target, point.values[0] ?? '')}
              </text>
              {count > 0 && (
                <>
                  <line
                    className={styles.whisker}
                    x1={toX(p5 * factor)}
                    x2={toX(p95 * factor)}
                    y1={y}
                    y2={y}
                  />
                  <PointMark view={view} point={point} x={toX(mean * factor)} y={y} />
                  <text className={styles.rowLabel} x={width} y={y + 4} textAnchor="end">
                    {formatReading(mean * factor, unit)}
                  </text>
                </>
              )}
            </g>
          );
        })}
      </svg>
    </div>
  );
}
