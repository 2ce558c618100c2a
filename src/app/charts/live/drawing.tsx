/** Renders a chart whose layout has been computed. */
import { memo } from 'react';
import type { Patch } from '../../../drawing/charts/layout';
import { cssColour, labelPaint, patchPaint } from '../../../drawing/charts/paint';
import { Plot } from './lazy-plot';
import type { LaidOutChart } from './use-chart-layout';

function renderPatches(all: readonly Patch[]) {
  return all.map((patch, i) => <rect key={i} {...patchPaint(patch, cssColour)} />);
}

/** Stacks three layers: the grid and fault bands, the series, and the overlays and labels. */
export const Drawing = memo(function Drawing({ chart, frame, look, layout }: LaidOutChart) {
  const { width, height } = look;
  return (
    <>
      <svg width={width} height={height} aria-hidden="true">
        {renderPatches(layout.under)}
      </svg>
      <Plot
        series={chart.series}
        top={chart.top}
        range={frame.range}
        box={layout.plot}
        width={width}
        height={height}
      />
      <svg width={width} height={height} aria-hidden="true">
        {renderPatches(layout.over)}
        {layout.labels.map((label, i) => (
          <text key={i} {...labelPaint(label, look, cssColour)}>
            {label.text}
          </text>
        ))}
      </svg>
    </>
  );
});
