/** Writes a chart as SVG, for files and for pages without scripts. */
import { escapeXml } from '../text/escape-xml';
import { widthOf } from '../text/text-width';
import { pixelOf } from './time-axis';
import type { Chart, Frame, Point, Series } from './chart';
import type { Box } from './labels';
import type { ChartStyle } from './layout';
import { areaPaint, HATCH, labelPaint, linePaint, patchPaint, type Attributes, type ColourOf } from './paint';
import { layoutFigure, type SizedLabel } from './svg-layout';

const CAMEL_CASE_ATTRIBUTES = ['patternUnits', 'patternTransform', 'textLength', 'lengthAdjust'];

function element(name: string, attributes: Attributes, content = ''): string {
  const written = Object.entries(attributes).flatMap(([key, value]) => {
    const attribute = CAMEL_CASE_ATTRIBUTES.includes(key)
      ? key
      : key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    if (value === undefined) return [];
    return ` ${attribute}="${typeof value === 'number' ? Number(value.toFixed(2)) : escapeXml(value)}"`;
  });
  return `<${name}${written.join('')}${content === '' && name !== 'g' ? '/>' : `>${content}</${name}>`}`;
}

/** The parts of a series between its gaps. */
function segmentsOf({ points }: Series): Point[][] {
  const segments: Point[][] = [[]];
  for (const point of points) {
    if (Number.isNaN(point.value)) segments.push([]);
    else segments.at(-1)?.push(point);
  }
  return segments.filter(({ length }) => length > 0);
}

function seriesSvg(chart: Chart, { range }: Frame, plot: Box, colour: ColourOf, hatchId: string): string {
  const at = (us: number, value: number): string =>
    [plot.x + pixelOf(range, plot.width, us), plot.y + plot.height * (1 - value / chart.top)]
      .map((px) => Number(px.toFixed(1)))
      .join(' ');
  const upper = (segment: Point[]): string => `M${segment.map(({ us, value }) => at(us, value)).join('L')}`;
  const lower = (segment: Point[]): string =>
    segment
      .toReversed()
      .map(({ us, base = 0 }) => `L${at(us, base)}`)
      .join('');
  return chart.series
    .flatMap((series) => {
      const segments = segmentsOf(series);
      const area = {
        d: segments.map((segment) => `${upper(segment)}${lower(segment)}Z`).join(''),
        ...areaPaint(series, colour, hatchId),
      };
      const line = { d: segments.map(upper).join(''), ...linePaint(series, colour) };
      return segments.length === 0 ? [] : [...(series.fill ? [area] : []), ...(series.stroke ? [line] : [])];
    })
    .map((path) => element('path', path))
    .join('');
}

/** An exported image cannot load the page's font, so `textLength` fixes the width of the text in any other font. */
function labelSvg(label: SizedLabel, chartStyle: ChartStyle, colour: ColourOf): string {
  const paint = labelPaint(label, { ...chartStyle, fontSize: label.size }, colour);
  const length = { textLength: widthOf(label.text, label), lengthAdjust: 'spacingAndGlyphs' };
  return element('text', { ...paint, ...length }, escapeXml(label.text));
}

/** Renders a whole chart with its top left corner at 0, 0. Charts in the same file must have different ids. */
export function chartSvg(chart: Chart, frame: Frame, chartStyle: ChartStyle, colour: ColourOf): string {
  const { labels, body } = layoutFigure(chart, frame, chartStyle);
  const { plot, under, over, y, height } = body;
  const [hatchId, clipId] = [`${chart.id}-hatch`, `${chart.id}-clip`];
  // Do not clip a dot at the edge, but do clip the bar of an incomplete window.
  const overhang = chart.paleFromUs === undefined ? 5 : 0;
  const definitions =
    element('pattern', { id: hatchId, ...HATCH.pattern }, element('rect', HATCH.stripe(colour))) +
    element(
      'clipPath',
      { id: clipId },
      element('rect', { x: plot.x, y: 0, width: plot.width + overhang, height }),
    );
  const shapes = [
    ...under.map((patch) => element('rect', patchPaint(patch, colour))),
    element('g', { clipPath: `url(#${clipId})` }, seriesSvg(chart, frame, plot, colour, hatchId)),
    ...over.map((patch) => element('rect', patchPaint(patch, colour))),
  ];
  return [
    element('defs', {}, definitions),
    element('g', { transform: `translate(0 ${y})` }, shapes.join('')),
    ...labels.map((label) => labelSvg(label, chartStyle, colour)),
  ].join('');
}
