/** Lays out a chart in pixels: the plot area, the labels, and the rectangles under and over its series. */
import { boxesOverlap } from '../geometry';
import type { Ink } from '../pens/colours';
import { widthOf } from '../text/text-width';
import { formatTime, pixelOf } from './time-axis';
import type { Chart, Fault, Frame } from './chart';
import { diamondAt } from './exemplars';
import { placeFaultLabels } from './fault-labels';
import { Labels, type Box, type Label } from './labels';
import { labelSeries } from './series-labels';

export interface ChartStyle {
  width: number;
  height: number;
  fontSize: number;
  /** Whether to label the faults. Only the first chart of a row does. */
  namesFaults: boolean;
  /** The colour behind the chart. */
  ground: Ink;
  /** The width left of the plot, where several charts share it. */
  axisPx?: number;
  /** Labels keep clear of the diamond of the peak's exemplar. */
  hasDiamond?: boolean;
}

/** A rectangle; lines are thin ones. */
export interface Patch extends Box {
  ink: Ink;
  opacity?: number;
}

export interface Layout {
  plot: Box;
  /** Drawn under the series: the gridlines and fault bands. */
  under: Patch[];
  /** Drawn over the series: the fault lines, and the fading of incomplete data. */
  over: Patch[];
  labels: Label[];
}

/** The opacity of the background-coloured overlay that fades incomplete and forecast data. */
const FADE_OPACITY = 0.6;

/** From the centre of an exemplar's diamond to its tips. */
const DIAMOND_PX = 7;
/** A plot gives up a row for the legend only if it keeps this height, as a multiple of the font size. */
const MIN_PLOT_HEIGHT = 3;

/** How far above the plot the labels of faults stand: clear of a dot or a diamond at its top. */
function faultBaselineOf({ isLesson }: Chart, fontSize: number): number {
  return (isLesson ? 4 : DIAMOND_PX) + Math.ceil(fontSize / 5);
}

/** The width that the labels left of the plot need. */
export function axisWidthOf(chart: Chart, fontSize: number): number {
  const axisLabels = [
    chart.formatTop(chart.top),
    ...(chart.notes ?? []).flatMap(({ text, us }) => (us === undefined ? text : [])),
  ];
  // A minimum margin keeps the plot from shifting when the axis label changes.
  return (
    Math.ceil(
      Math.max(2.6 * fontSize, ...axisLabels.map((name) => widthOf(name, { size: fontSize }) + fontSize / 4)),
    ) + 6
  );
}

function plotOf(chart: Chart, { width, height, fontSize, namesFaults, axisPx }: ChartStyle): Box {
  const x = axisPx ?? axisWidthOf(chart, fontSize);
  const leastY = namesFaults
    ? Math.ceil(0.85 * fontSize) + faultBaselineOf(chart, fontSize)
    : Math.ceil(fontSize / 2) + 1;
  // The row is kept while it is empty, so that the plot does not move.
  const belowLegend = (namesFaults ? leastY : 3) + Math.ceil(fontSize);
  const hasLegendRow =
    chart.series.some(({ label }) => label) &&
    height - belowLegend - fontSize - 6 >= MIN_PLOT_HEIGHT * fontSize;
  const y = hasLegendRow ? belowLegend : leastY;
  return { x, y, width: Math.max(1, width - x - 5), height: Math.max(1, height - y - fontSize - 6) };
}

function addAxisLabels(chart: Chart, frame: Frame, plot: Box, labels: Labels, fontSize: number): void {
  const { range, playheadUs, forecast } = frame;
  const y = plot.y + plot.height + fontSize + 3;
  const xOf = (us: number): number => plot.x + pixelOf(range, plot.width, us);
  const isNow =
    forecast === undefined && playheadUs <= range.toUs && xOf(playheadUs) > plot.x + plot.width * 0.9;
  labels.put({
    text: chart.emptyText === undefined ? chart.formatTop(chart.top) : '',
    x: plot.x - 6,
    y: plot.y + fontSize * 0.35,
    anchor: 'end',
    ink: 'ink3',
  });
  labels.put({ text: formatTime(range.fromUs), x: plot.x, y, anchor: 'start', ink: 'ink3' });
  labels.put({
    text: isNow ? 'now' : formatTime(range.toUs),
    x: plot.x + plot.width,
    y,
    anchor: 'end',
    ink: 'ink3',
  });
  if (forecast !== undefined)
    labels.putIfFree({ text: 'now', x: xOf(playheadUs), y, anchor: 'middle', ink: 'ink2' });
}

/** Labels the lanes of a chart, and their bars. */
function addNotes(chart: Chart, { range }: Frame, plot: Box, labels: Labels, fontSize: number): void {
  const xOf = (us: number): number => plot.x + pixelOf(range, plot.width, us);
  const yOf = (value: number): number => plot.y + plot.height * (1 - value / chart.top) + fontSize * 0.35;
  const rowPx = plot.height / chart.top;
  for (const { text, value, ink, us, withinUs = 0 } of chart.notes ?? []) {
    const barPx = xOf(withinUs) - xOf(0);
    const widthIn = (words: string): number => widthOf(words, { size: fontSize, isBold: true }) + 4;
    const [short = text] = text.split(',');
    const inside = [text, short].find((words) => widthIn(words) < barPx);
    if (us === undefined) labels.putIfFree({ text, x: plot.x - 6, y: yOf(value), anchor: 'end', ink });
    else if (rowPx < fontSize) continue;
    else if (inside)
      labels.put({ text: inside, x: xOf(us), y: yOf(value), anchor: 'middle', ink, isBold: true });
    else {
      // The label of a short bar stands before it. A sliver gets none.
      const x = xOf(us) - barPx / 2 - 3;
      if (barPx >= 2 * fontSize && x - widthIn(short) > plot.x)
        labels.putIfFree({ text: short, x, y: yOf(value), anchor: 'end', ink: 'ink2', hasHalo: true });
    }
  }
}

/** Writes above the zero line, in the widest gap between the vertical lines. */
function addEmptyText(text: string, plot: Box, lines: readonly Box[], labels: Labels): void {
  const edges = [plot.x, ...lines.map(({ x }) => x).sort((a, b) => a - b), plot.x + plot.width];
  const gaps = edges.slice(1).map((right, i) => ({ right, width: right - (edges[i] ?? 0) }));
  const { right, width } = gaps.reduce((widest, gap) => (gap.width > widest.width ? gap : widest));
  if (labels.widthOf(text) + 4 > width) return;
  labels.putIfFree({
    text,
    x: right - width / 2,
    y: plot.y + plot.height - 10,
    anchor: 'middle',
    ink: 'ink3',
  });
}

function diamondBoxes({ exemplars, top }: Chart, { range }: Frame, plot: Box): Box[] {
  if (!exemplars?.peak) return [];
  const { x, y } = diamondAt(exemplars.peak, plot, range, top);
  return [{ x: x - DIAMOND_PX, y: y - DIAMOND_PX, width: 2 * DIAMOND_PX, height: 2 * DIAMOND_PX }];
}

function addFaultLabels(
  chart: Chart,
  { range, faults, forecast, playheadUs }: Frame,
  plot: Box,
  labels: Labels,
  width: number,
): void {
  const all: readonly Fault[] =
    forecast === undefined ? faults : [{ fromUs: playheadUs, toUs: range.toUs, words: forecast }];
  const marked = all
    .filter(({ fromUs, toUs, words }) => words !== '' && toUs >= range.fromUs && fromUs <= range.toUs)
    .map(({ fromUs, words, brief = words }) => {
      // At the left edge, the label would date the fault to the start of the axis.
      const arrow = fromUs < range.fromUs ? '‹ ' : '';
      return {
        words: arrow + words,
        brief: arrow + brief,
        x: plot.x + Math.max(0, pixelOf(range, plot.width, fromUs)),
      };
    });
  const y = plot.y - faultBaselineOf(chart, labels.fontSize);
  for (const label of placeFaultLabels(marked, [plot.x, width], labels))
    labels.put({ ...label, y, anchor: 'start', ink: 'you', isBold: true });
}

/** The pieces of a vertical line that remain when it is interrupted at each of the boxes. */
function interrupted(line: Patch, boxes: readonly Box[]): Patch[] {
  return boxes.reduce(
    (pieces, box) =>
      pieces.flatMap((piece) =>
        boxesOverlap(piece, box)
          ? [
              { ...piece, height: box.y - piece.y },
              { ...piece, y: box.y + box.height, height: piece.y + piece.height - box.y - box.height },
            ].filter(hasArea)
          : piece,
      ),
    [line],
  );
}

function hasArea({ width, height }: Box): boolean {
  return width > 0 && height > 0;
}

export function layoutChart(chart: Chart, frame: Frame, style: ChartStyle): Layout {
  const { range, faults, forecast, playheadUs } = frame;
  const plot = plotOf(chart, style);
  const xOf = (us: number): number =>
    plot.x + Math.min(plot.width, Math.max(0, pixelOf(range, plot.width, us)));
  const bandBetween = (fromUs: number, toUs: number): Box => ({
    ...plot,
    x: xOf(fromUs),
    width: xOf(toUs) - xOf(fromUs),
  });
  const verticalLine = (us: number, ink: Ink): Patch => ({
    ...plot,
    x: xOf(us) - 0.75,
    width: 1.5,
    height: plot.height + 3,
    ink,
  });
  const under: Patch[] = [
    ...(style.namesFaults && !chart.notes ? faults : []).map(({ fromUs, toUs }): Patch => ({
      ...bandBetween(fromUs, toUs),
      ink: 'you',
      opacity: 0.09,
    })),
    ...(chart.notes || chart.emptyText !== undefined ? [] : [{ ...plot, height: 1, ink: 'line' } as const]),
    { ...plot, y: plot.y + plot.height, height: 1, ink: 'line2' },
  ];
  const paleFromUs = forecast === undefined ? chart.paleFromUs : playheadUs;
  const fade: Patch[] =
    paleFromUs === undefined
      ? []
      : [
          {
            ...bandBetween(paleFromUs, range.toUs),
            // A series may reach into the margin.
            width: style.width - xOf(paleFromUs),
            y: plot.y + 1,
            height: plot.height - 1,
            ink: style.ground,
            opacity: FADE_OPACITY,
          },
        ];
  const lines = [
    ...faults
      .filter(({ fromUs }) => fromUs >= range.fromUs && fromUs <= range.toUs)
      .map(({ fromUs }) => verticalLine(fromUs, 'you')),
    ...(forecast === undefined ? [] : [verticalLine(playheadUs, 'ink')]),
  ];
  const labels = new Labels(style.fontSize);
  addAxisLabels(chart, frame, plot, labels, style.fontSize);
  addNotes(chart, frame, plot, labels, style.fontSize);
  if (style.namesFaults) addFaultLabels(chart, frame, plot, labels, style.width);
  if (chart.emptyText !== undefined) addEmptyText(chart.emptyText, plot, lines, labels);
  const diamonds = style.hasDiamond ? diamondBoxes(chart, frame, plot) : [];
  const swatches = labelSeries({ chart, range, plot, lines, diamonds, labels });
  const boxes = labels.placed.map((label) => labels.boxOf(label));
  const over = [...fade, ...swatches, ...lines.flatMap((line) => interrupted(line, boxes))];
  return { plot, under: under.filter(hasArea), over: over.filter(hasArea), labels: labels.placed };
}
