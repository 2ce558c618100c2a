/** The line plot for a sweep over one numeric knob. */
import { useRef } from 'react';
import { bandPath, pathOf } from '../../charts/path';
import { formatValueTick, axisFractionOf, valueScale } from '../../../drawing/charts/ticks';
import { useSize } from '../../../ui/use-size';
import { knobTitle, formatKnobValue } from '../comparison/knob-differences';
import { useLab } from '../../state/run/store';
import { PointMark } from './point-mark';
import { extentOf, type SweepView } from './plot-data';
import styles from './sweep.module.css';

const HEIGHT = 240;
const LEFT = 48;
const RIGHT = 16;
const TOP = 12;
const BOTTOM = 40;
/** The approximate width of a value's label under the axis. */
const LABEL_WIDTH = 84;

/** Plots the mean for each value, with a band from the 5th to the 95th percentile across seeds. */
export function LinePlot({ view }: { view: SweepView }) {
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const { points, factor, unit, title, sweep } = view;
  const withResults = points.filter(({ spread }) => spread.count > 0);
  const target = sweep.plan.axes[0]?.target ?? '';
  const state = useLab.getState();
  const scale = valueScale(extentOf(view), null);
  const knobValues = points.map(({ values }) => values[0]);
  const [first, last] = [Number(knobValues[0]), Number(knobValues.at(-1))];
  const toX = (index: number): number => {
    const share =
      last === first ? (index + 0.5) / points.length : (Number(knobValues[index]) - first) / (last - first);
    return LEFT + share * (width - LEFT - RIGHT);
  };
  const toY = (value: number): number => TOP + (1 - axisFractionOf(scale, value)) * (HEIGHT - TOP - BOTTOM);
  const everyNth = Math.max(1, Math.ceil((points.length * LABEL_WIDTH) / Math.max(1, width - LEFT)));
  return (
    <div ref={box} className={styles.plot}>
      <svg
        width={width}
        height={HEIGHT}
        role="group"
        aria-label={`${title} over ${knobTitle(state, target)}`}
      >
        {scale.ticks.map((tick) => (
          <g key={tick}>
            <line className={styles.grid} x1={LEFT} x2={width - RIGHT} y1={toY(tick)} y2={toY(tick)} />
            <text className={styles.tick} x={LEFT - 6} y={toY(tick) + 4} textAnchor="end">
              {formatValueTick(tick, unit)}
            </text>
          </g>
        ))}
        {points.map((point, index) =>
          index % everyNth === 0 ? (
            <text
              key={point.number}
              className={styles.tick}
              x={toX(index)}
              y={HEIGHT - BOTTOM + 16}
              textAnchor="middle"
            >
              {formatKnobValue(state, target, point.values[0] ?? '')}
            </text>
          ) : null,
        )}
        <text className={styles.axis} x={(LEFT + width - RIGHT) / 2} y={HEIGHT - 4} textAnchor="middle">
          {knobTitle(state, target)}
        </text>
        <path
          className={styles.band}
          d={bandPath(
            withResults.map(
              ({ number, spread }) => [number, spread.p5 * factor, spread.p95 * factor] as const,
            ),
            toX,
            toY,
          )}
        />
        <path
          className={styles.line}
          d={pathOf(
            withResults.map(({ number, spread }) => ({ x: toX(number), y: toY(spread.mean * factor) })),
          )}
        />
        {withResults.map((point) => (
          <PointMark
            key={point.number}
            view={view}
            point={point}
            x={toX(point.number)}
            y={toY(point.spread.mean * factor)}
          />
        ))}
      </svg>
    </div>
  );
}
