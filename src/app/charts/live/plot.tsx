/** The series of a chart, drawn by Recharts. */
import { useId } from 'react';
import { Area, ComposedChart, Curve, Line, XAxis, YAxis, type LineDrawShapeProps } from 'recharts';
import type { Chart, Point } from '../model/chart';
import type { Box } from '../model/labels';
import { areaPaint, cssColour, HATCH, linePaint, SPREAD_SUFFIX } from '../model/paint';
import type { Range } from '../time-axis';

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

export function Plot({ series, top, range, box, width, height }: PlotProps) {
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
        domain={[range.fromUs, range.toUs + overhangUs]}
        allowDataOverflow
      />
      <YAxis hide type="number" domain={[-overhang, top + overhang]} allowDataOverflow />
      {series.map(
        (one) =>
          one.fill && (
            <Area
              className={one.id.endsWith(SPREAD_SUFFIX) ? 'spread' : undefined}
              key={`${one.id} area`}
              data={one.points}
              dataKey={readRange}
              {...areaPaint(one, cssColour, hatch)}
              {...STATIC_PROPS}
            />
          ),
      )}
      {series.map(
        (one) =>
          one.stroke !== undefined && (
            <Line
              key={one.id}
              data={one.points}
              dataKey={readValue}
              shape={Stroke}
              {...linePaint(one, cssColour)}
              {...STATIC_PROPS}
            />
          ),
      )}
    </ComposedChart>
  );
}

/** Without a ref, the library does not measure the length of a line at every render. */
function Stroke(props: LineDrawShapeProps) {
  return <Curve {...props} pathRef={undefined} />;
}
