/** The drawing of a chart by Recharts. It is loaded when the first chart is drawn. */
import { useMemo } from 'react';
import {
  Area,
  CartesianGrid,
  ComposedChart,
  Curve,
  Line,
  XAxis,
  YAxis,
  type LineDrawShapeProps,
} from 'recharts';
import type { Size } from '../../../ui/use-size';
import { formatTimeTick, timeTicks } from '../time-axis';
import styles from './charts.module.css';
import { useLabelRoom } from './label-room';
import { Cursor, Marks } from './overlay';
import { ENOUGH_SAMPLES, type ChartShot, type ShownLine } from './shot';
import { formatValueTick } from './ticks';

export interface PlotProps {
  shot: ChartShot;
  lines: readonly ShownLine[];
  size: Size;
  /** The length of the time axis in pixels. The value axis takes the rest. */
  width: number;
  /** The first chart names the faults for all. */
  isFirst: boolean;
}

const MARGIN = { top: 6, right: 0, bottom: 0, left: 0 };
const TIME_AXIS_HEIGHT = 18;
const TIME_TICK_WIDTH = 40;
/** If a tick is nearer to an edge of the plot than this, its text is aligned to the tick and stays inside. */
const EDGE = 12;
const STILL = { dot: false, activeDot: false, isAnimationActive: false };

/** Lines over time with axes, and the spread over other seeds behind them. */
export function Plot({ shot, lines, size, width, isFirst }: PlotProps) {
  const labelRoom = useLabelRoom(shot, width);
  const top = isFirst ? labelRoom + MARGIN.top : MARGIN.top;
  const margin = useMemo(() => ({ ...MARGIN, top }), [top]);
  const { range, scale, unit } = shot;
  const most = Math.max(2, Math.floor(width / TIME_TICK_WIDTH));
  return (
    <ComposedChart {...size} margin={margin} accessibilityLayer={false}>
      <CartesianGrid vertical={false} stroke="var(--line)" />
      <XAxis
        dataKey="t"
        type="number"
        domain={[range.fromUs / 1e6, range.toUs / 1e6]}
        allowDataOverflow
        ticks={timeTicks(range, most)}
        interval={0}
        height={TIME_AXIS_HEIGHT}
        tick={(props: TickContent) => <TimeTick {...props} right={width} />}
        tickSize={3}
        tickMargin={2}
        tickLine={{ stroke: 'var(--line2)' }}
        axisLine={{ stroke: 'var(--line2)' }}
      />
      <YAxis
        type="number"
        orientation="right"
        scale={scale.log ? 'log' : 'linear'}
        domain={[scale.low, scale.high]}
        allowDataOverflow
        ticks={scale.ticks}
        interval={0}
        width={size.width - width}
        tick={({ x, y, payload }: TickContent) => (
          <text x={x} y={y} dx={6} dy={3.5} className={styles.tick}>
            {formatValueTick(Number(payload.value), unit)}
          </text>
        )}
        tickSize={0}
        tickMargin={0}
        tickLine={false}
        axisLine={false}
      />
      <Marks shot={shot} isNamed={isFirst} />
      {shot.spreads.map(({ label, token, points }) => (
        <Area
          key={label}
          data={points
            .filter(([t]) => t * 1e6 >= range.fromUs && t * 1e6 <= range.toUs)
            .map(([t, ...ends]) => ({ t, v: ends.map((end) => Math.max(scale.low, end)) }))}
          dataKey="v"
          fill={`var(${token})`}
          className={styles.spread}
          fillOpacity={1}
          stroke="none"
          {...STILL}
        />
      ))}
      {lines.map((line) => (
        <Line
          key={line.id}
          id={`${line.id} line`}
          data={line.points}
          dataKey="v"
          type={line.steps ? 'stepBefore' : 'linear'}
          stroke={`var(${line.token})`}
          strokeWidth={line.strong ? 2 : 1.5}
          strokeDasharray={line.dash === '' ? undefined : line.dash}
          strokeOpacity={line.samples >= 0 && line.samples < ENOUGH_SAMPLES ? 0.45 : line.beside ? 0.8 : 1}
          shape={Stroke}
          {...STILL}
        />
      ))}
      <Cursor shot={shot} lines={lines} />
    </ComposedChart>
  );
}

/**
 * A line. Without a ref, the library does not measure its length at every render. A point between two gaps becomes a
 * short dash, because the library would not show it.
 */
function Stroke({ points = [], ...looks }: LineDrawShapeProps) {
  const isGap = (index: number): boolean => (points[index]?.y ?? null) === null;
  const shown = points.flatMap(({ x, y }, i) =>
    isGap(i - 1) && isGap(i + 1) && x !== null
      ? [
          { x: x - 1, y },
          { x: x + 1, y },
        ]
      : { x, y },
  );
  return <Curve {...looks} points={shown} pathRef={undefined} strokeLinejoin="round" />;
}

interface TickContent {
  x: number | string;
  y: number | string;
  payload: { value: unknown };
}

/** The text of a tick. The component of the library measures its text, which is slow. */
function TimeTick({ x, y, payload, right }: TickContent & { right: number }) {
  const anchor = Number(x) < EDGE ? 'start' : Number(x) > right - EDGE ? 'end' : 'middle';
  return (
    <text x={x} y={y} dy={9} className={styles.tick} textAnchor={anchor}>
      {formatTimeTick(Number(payload.value))}
    </text>
  );
}
