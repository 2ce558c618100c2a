/** Names each series beside its data, or else in a legend above the plot. No label covers data, a mark or another label. */
import { boxesOverlap } from '../geometry';
import type { Ink } from '../pens/colours';
import type { Chart, Point, Series } from './chart';
import type { Box, Label, Labels } from './labels';
import { pixelOf, type Range } from './time-axis';

export interface LabelSpace {
  chart: Chart;
  range: Range;
  plot: Box;
  /** The vertical lines of faults. */
  lines: readonly Box[];
  /** The marks of exemplars. */
  diamonds: readonly Box[];
  labels: Labels;
}

/** The sample of a series' colour, before its label in the legend. */
export type Swatch = Box & { ink: Ink };

interface Candidate {
  label: Label;
  box: Box;
  /** The box, extended almost to the point that the label names. */
  reach: Box;
  cost: number;
}

const MAX_ANCHORS = 24;
const GAP = 3;
/** Moving on to the next anchor costs 1. */
const COST = { below: 10, shifted: 9, onGridline: 12, crowded: 15, onOtherArea: 50 };
const SWATCH_PX = 8;

function pixelsOf({ chart, range, plot }: LabelSpace, us: number, value: number): Pick<Box, 'x' | 'y'> {
  return {
    x: plot.x + pixelOf(range, plot.width, us),
    y: plot.y + plot.height * (1 - Math.min(1, value / chart.top)),
  };
}

/** What a series covers: its line, and its area if that is solid. Text stays legible on a tint. */
function boxesOf(space: LabelSpace, { points, fill, stroke = 1 }: Series): Box[] {
  return points.flatMap((point, i): Box | [] => {
    const before = points[i - 1];
    if (!before || Number.isNaN(before.value + point.value)) return [];
    const [a, b] = [pixelsOf(space, before.us, before.value), pixelsOf(space, point.us, point.value)];
    const bottom = fill === 'solid' ? pixelsOf(space, point.us, point.base ?? 0).y : Math.max(a.y, b.y);
    return {
      x: a.x - stroke / 2,
      y: Math.min(a.y, b.y) - stroke / 2,
      width: b.x - a.x + stroke,
      height: bottom - Math.min(a.y, b.y) + stroke,
    };
  });
}

function isClear(box: Box, obstacles: readonly Box[]): boolean {
  return !obstacles.some((other) => boxesOverlap(box, other));
}

function reaching(box: Box, x: number, y: number): Box {
  const [left, right] = [Math.min(box.x, x), Math.max(box.x + box.width, x)];
  const [top, bottom] = [Math.min(box.y, y + GAP), Math.max(box.y + box.height, y - GAP)];
  return { x: left, y: top, width: right - left, height: bottom - top };
}

/** The positions above and below the anchors of a series, the best first. */
function candidatesOf(
  space: LabelSpace,
  text: string,
  ink: Ink,
  anchors: readonly Point[],
  areas: readonly Box[],
): Candidate[] {
  const { range, plot, labels } = space;
  const { fontSize } = labels;
  const half = labels.widthOf(text) / 2;
  if (2 * half > plot.width) return [];
  const visible = anchors.filter(({ us }) => us >= range.fromUs && us <= range.toUs);
  const sampled = visible.filter((_, i) => i % Math.ceil(visible.length / MAX_ANCHORS) === 0);
  const candidates = sampled.flatMap((anchor, i) => {
    const { x, y } = pixelsOf(space, anchor.us, anchor.value);
    // Shifting a label sideways may keep it off the line of a fault, or off a diamond.
    const middles = [0, half - GAP, GAP - half, half + 3 * GAP, -half - 3 * GAP].map((shift) =>
      Math.min(plot.x + plot.width - half, Math.max(plot.x + half, x + shift)),
    );
    return [y - GAP - 3, y + GAP + fontSize].flatMap((baseline, row) =>
      middles.flatMap((middle, shift) => {
        const label: Label = {
          text,
          x: middle,
          y: baseline,
          anchor: 'middle',
          ink,
          isBold: true,
          hasHalo: true,
        };
        const box = labels.boxOf(label);
        if (box.y < 0 || box.y + box.height > plot.y + plot.height) return [];
        const isCrowded = !labels.isFree({ ...box, x: box.x - fontSize, width: box.width + 2 * fontSize });
        const cost =
          row * COST.below +
          Math.ceil(shift / 2) * COST.shifted +
          Number(box.y < plot.y && box.y + box.height > plot.y) * COST.onGridline +
          Number(isCrowded) * COST.crowded +
          Number(!isClear(box, areas)) * COST.onOtherArea;
        return { label, box, reach: reaching(box, x, y), cost: i + cost };
      }),
    );
  });
  return candidates.sort((a, b) => a.cost - b.cost);
}

/** Labels the series that have room beside their data, from `minY` down. Returns the others that need a label. */
function placeBesideData(space: LabelSpace, obstacles: readonly Box[], minY: number): Series[] {
  const { chart, range, lines, labels } = space;
  return chart.series.filter(({ label, ink }) => {
    if (!label?.anchors.some(({ us }) => us >= range.fromUs && us <= range.toUs)) return false;
    // Beyond a fault's line, or beyond another series, a label would seem to name something else.
    const rivals = label.isOptional ? chart.series.filter((one) => one.label !== label) : [];
    const between = [...lines, ...rivals.flatMap((one) => boxesOf(space, one))];
    // On the tint of another series, it would seem to name that area.
    const areas = chart.series
      .filter((one) => one.label !== label && one.fill === 'tint' && !label.isOptional)
      .flatMap((one) => boxesOf(space, { ...one, fill: 'solid' }));
    const best = candidatesOf(space, label.text, ink, label.anchors, areas).find(
      ({ box, reach }) =>
        box.y >= minY && labels.isFree(box) && isClear(reach, between) && isClear(box, obstacles),
    );
    if (best) labels.put(best.label);
    return !best && !label.isOptional;
  });
}

/** The entries of a legend in the top row, from left to right. It ends at the first text that has no room. */
function legendOf(
  { plot, labels }: LabelSpace,
  series: readonly Series[],
  obstacles: readonly Box[],
  shorten: (text: string) => string,
): { label: Label; swatch: Swatch }[] {
  const { fontSize } = labels;
  const entries = [];
  let x = plot.x;
  for (const { label, ink, fill } of series) {
    const text = shorten(label?.text ?? '');
    const width = SWATCH_PX + GAP + labels.widthOf(text) + 1;
    const isFree = (box: Box): boolean => labels.isFree(box) && isClear(box, obstacles);
    while (x < plot.x + plot.width && !isFree({ x, y: 0, width, height: fontSize })) x += GAP;
    if (x + width > plot.x + plot.width + GAP) break;
    const height = fill === 'solid' ? SWATCH_PX : 2;
    entries.push({
      label: { text, x: x + SWATCH_PX + GAP, y: 0.8 * fontSize, anchor: 'start', ink, isBold: true } as const,
      swatch: { x, y: 0.45 * fontSize - height / 2, width: SWATCH_PX, height, ink },
    });
    x += width + 2 * GAP;
  }
  return entries;
}

/** Adds the labels of the series to `space.labels`, and returns the swatches of the legend. */
export function labelSeries(space: LabelSpace): Swatch[] {
  const { chart, plot, lines, diamonds, labels } = space;
  if (!chart.series.some(({ label }) => label)) return [];
  const obstacles = [...lines, ...diamonds, ...chart.series.flatMap((one) => boxesOf(space, one))];
  const placedCount = labels.placed.length;
  if (placeBesideData(space, obstacles, 0).length === 0) return [];
  // The legend needs the top row to itself.
  labels.placed.length = placedCount;
  const rest = placeBesideData(space, obstacles, labels.fontSize);
  const brief = (text: string): string => text.replace(/, peak .*/, '');
  const cut = (share: number) => (text: string) =>
    labels.shortened(brief(text), (share * plot.width) / rest.length - SWATCH_PX - 3 * GAP);
  const legend = [(text: string) => text, brief, cut(1), cut(0.7)]
    .map((shorten) => legendOf(space, rest, obstacles, shorten))
    .reduce((best, one) => (one.length > best.length ? one : best));
  for (const { label } of legend) labels.put(label);
  return legend.map(({ swatch }) => swatch);
}
