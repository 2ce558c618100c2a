/** The series of a chart, drawn by Recharts. */
import { memo, useId } from 'react';
import { Area, ComposedChart, Curve, Line, XAxis, YAxis, type LineDrawShapeProps } from 'recharts';
import { shallow } from 'zustand/shallow';
import type { Chart, Point, Series } from '../../../drawing/charts/chart';
import type { Box } from '../../../drawing/charts/labels';
import { areaPaint, cssColour, HATCH, linePaint, SPREAD_SUFFIX } from '../../../drawing/charts/paint';
import type { Range } from '../../../drawing/charts/time-axis';

export interface PlotProps extends Pick<Chart, 'series' | 'top'> {
  range: Range;
  /** The plot area within the chart's width and height. */
  box: Box;
  width: number;
  height: number;
}

const STATIC_PROPS = { dot: false, activeDot: false, isAnimationActive: false };
/** The scales extend this many pixels past the plot area, so that a dot at its edge is not clipped. */
const OVERHANG_PX = 4;

const readValue = ({ value }: Point): number | null => (Number.isNaN(value) ? null : value);
const readRange = ({ base = 0, value }: Point): [number, number] | null =>
  Number.isNaN(value) ? null : [base, value];

function isSameSeries(a: Series, b: Series | undefined): boolean {
  return (
    shallow({ ...a, points: null, label: null }, { ...b, points: null, label: null }) &&
    a.points.length === b?.points.length &&
    a.points.every((point, i) => shallow(point, b.points[i]))
  );
}

function isSamePlot({ series, range, box, ...rest }: PlotProps, next: PlotProps): boolean {
  return (
    shallow({ ...next, ...rest }, next) &&
    shallow(range, next.range) &&
    shallow(box, next.box) &&
    series.length === next.series.length &&
    series.every((one, i) => isSameSeries(one, next.series[i]))
  );
}

/** New data makes Recharts compute and render several times, so it gets only the series that have changed. */
export const Plot = memo(function Plot({ series, top, range, box, width, height }: PlotProps) {
  const hatch = useId();
  const [overhangUs, overhang] = [
    ((range.toUs - range.fromUs) * OVERHANG_PX) / box.width,
    (top * OVERHANG_PX) / box.height,
  ];
  const margin = {
    left: box.x,
    top: box.y - OVERHANG_PX,
    right: width - box.x - box.width - OVERHANG_PX,
    bottom: height - box.y - box.height - OVERHANG_PX,
  };
  return (
    <ComposedChart width={width} height={height} margin={margin} accessibilityLayer={false}>
      <defs>
        <pattern id={hatch} {...HATCH.pattern}>
          <rect {...HATCH.stripe(cssColour)} />
        </pattern>
      </defs>
      <XAxis
        hide
        type="number"
        dataKey="us"
        niceTicks="none"
        domain={[range.fromUs, range.toUs + overhangUs]}
        allowDataOverflow
      />
      <YAxis hide type="number" niceTicks="none" domain={[-overhang, top + overhang]} allowDataOverflow />
      {series.map((one) => one.fill && <SeriesArea key={`${one.id} area`} series={one} hatch={hatch} />)}
      {series.map((one) => one.stroke !== undefined && <SeriesLine key={one.id} series={one} />)}
    </ComposedChart>
  );
}, isSamePlot);

const SeriesArea = memo(
  function SeriesArea({ series, hatch }: { series: Series; hatch: string }) {
    return (
      <Area
        className={series.id.endsWith(SPREAD_SUFFIX) ? 'spread' : undefined}
        data={series.points}
        dataKey={readRange}
        {...areaPaint(series, cssColour, hatch)}
        {...STATIC_PROPS}
      />
    );
  },
  (a, b) => isSameSeries(a.series, b.series),
);

const SeriesLine = memo(
  function SeriesLine({ series }: { series: Series }) {
    return (
      <Line
        data={series.points}
        dataKey={readValue}
        shape={Stroke}
        {...linePaint(series, cssColour)}
        {...STATIC_PROPS}
      />
    );
  },
  (a, b) => isSameSeries(a.series, b.series),
);

/** Without a ref, the library does not measure the length of a line at every render. */
function Stroke(props: LineDrawShapeProps) {
  return <Curve {...props} pathRef={undefined} />;
}
