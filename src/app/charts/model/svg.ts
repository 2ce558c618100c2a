/** Writes a chart as SVG, for files and for pages without scripts. */
import { widthOf } from '../../../ui/text-width';
import { pixelOf } from '../time-axis';
import type { Chart, Frame, Point, Series } from './chart';
import type { Box } from './labels';
import { layoutChart, type Look } from './layout';
import { areaPaint, HATCH, labelPaint, linePaint, patchPaint, type Attributes, type ColourOf } from './paint';

const KEEPS_CASE = ['patternUnits', 'patternTransform', 'viewBox'];

function escaped(text: string): string {
  return text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

function element(name: string, attributes: Attributes, content = ''): string {
  const written = Object.entries(attributes).flatMap(([key, value]) => {
    const attribute = KEEPS_CASE.includes(key)
      ? key
      : key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    if (value === undefined) return [];
    return ` ${attribute}="${typeof value === 'number' ? Number(value.toFixed(2)) : escaped(value)}"`;
  });
  return `<${name}${written.join('')}${content === '' ? '/>' : `>${content}</${name}>`}`;
}

/** The parts of a series between its gaps. */
function partsOf({ points }: Series): Point[][] {
  const parts: Point[][] = [[]];
  for (const point of points) {
    if (Number.isNaN(point.value)) parts.push([]);
    else parts.at(-1)?.push(point);
  }
  return parts.filter(({ length }) => length > 0);
}

function seriesSvg(chart: Chart, { range }: Frame, plot: Box, colour: ColourOf, hatch: string): string {
  const at = (us: number, value: number): string =>
    [plot.x + pixelOf(range, plot.width, us), plot.y + plot.height * (1 - value / chart.top)]
      .map((px) => Number(px.toFixed(1)))
      .join(' ');
  const upper = (part: Point[]): string => `M${part.map(({ us, value }) => at(us, value)).join('L')}`;
  const lower = (part: Point[]): string =>
    part
      .toReversed()
      .map(({ us, base = 0 }) => `L${at(us, base)}`)
      .join('');
  return chart.series
    .flatMap((series) => {
      const parts = partsOf(series);
      const area = {
        d: parts.map((part) => `${upper(part)}${lower(part)}Z`).join(''),
        ...areaPaint(series, colour, hatch),
      };
      const line = { d: parts.map(upper).join(''), ...linePaint(series, colour) };
      return parts.length === 0 ? [] : [...(series.fill ? [area] : []), ...(series.stroke ? [line] : [])];
    })
    .map((path) => element('path', path))
    .join('');
}

/** The plot with its axes and labels. @param id makes the ids of its definitions unique in a file */
function plotSvg(chart: Chart, frame: Frame, look: Look, colour: ColourOf, id: string): string {
  const { plot, under, over, labels } = layoutChart(chart, frame, look);
  const definitions =
    element('pattern', { id: `${id}-hatch`, ...HATCH.pattern }, element('rect', HATCH.stripe(colour))) +
    element(
      'clipPath',
      { id: `${id}-clip` },
      element('rect', { x: plot.x, y: 0, width: plot.width + 5, height: look.height }),
    );
  return [
    element('defs', {}, definitions),
    ...under.map((patch) => element('rect', patchPaint(patch, colour))),
    element('g', { clipPath: `url(#${id}-clip)` }, seriesSvg(chart, frame, plot, colour, `${id}-hatch`)),
    ...over.map((patch) => element('rect', patchPaint(patch, colour))),
    ...labels.map((label) => element('text', labelPaint(label, look, colour), escaped(label.text))),
  ].join('');
}

/** A whole chart as a group whose corner is at 0, 0: the title, the large numbers below it, and the plot. */
export function chartSvg(chart: Chart, frame: Frame, look: Look, colour: ColourOf): string {
  const { fontSize } = look;
  const large = Math.round(fontSize * (chart.isLesson ? 2.4 : 2));
  const span = (text: string, more: Attributes): string =>
    text === '' ? '' : element('tspan', more, escaped(text));
  const title = `${chart.node ?? ''} ${chart.title}`.trim();
  const isBeside = widthOf(`${title}  ${chart.subtitle}`, { size: fontSize, isBold: true }) < look.width;
  const heading =
    span(title, { fill: colour('ink'), fontWeight: 650 }) +
    span(chart.subtitle, {
      fill: colour('ink3'),
      ...(isBeside ? { dx: fontSize / 2 } : { x: 0, dy: fontSize + 3 }),
    });
  const widths = chart.readings.map(
    ({ number, words }) =>
      widthOf(number, { size: large, isBold: true }) +
      widthOf(words, { size: fontSize, isBold: true }) +
      1.5 * fontSize,
  );
  const isStacked = widths.reduce((sum, width) => sum + width, 0) > look.width;
  const numbers = chart.readings.map(
    ({ number, words, ink }, i) =>
      span(number, {
        fontSize: large,
        fontWeight: 650,
        fill: colour(ink),
        ...(i > 0 && (isStacked ? { x: 0, dy: large + 2 } : { dx: fontSize })),
      }) + span(words, { dx: fontSize / 3, fontWeight: 550, fill: colour(ink === 'ink' ? 'ink2' : ink) }),
  );
  const numbersY = (isBeside ? fontSize : 2 * fontSize + 3) + large + 2;
  const top = numbersY + (isStacked ? (numbers.length - 1) * (large + 2) : 0) + 6;
  return [
    element('text', { y: fontSize, fontSize }, heading),
    element('text', { y: numbersY, fontSize }, numbers.join('')),
    element(
      'g',
      { transform: `translate(0 ${top})` },
      plotSvg(chart, frame, { ...look, height: look.height - top }, colour, chart.id),
    ),
  ].join('');
}
