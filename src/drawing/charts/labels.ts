/** Places the labels of a chart so that no two overlap. */
import { boxesOverlap } from '../geometry';
import type { Ink } from '../pens/colours';
import { widthOf } from '../text/text-width';
import { pixelOf, type Range } from './time-axis';
import type { Chart, Point, Series } from './chart';

export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

export interface Label {
  text: string;
  x: number;
  /** The position of the text baseline. */
  y: number;
  anchor: 'start' | 'middle' | 'end';
  ink: Ink;
  isBold?: true;
  /** An outline in the background colour keeps the text legible over a series. */
  hasHalo?: true;
}

const MAX_ANCHORS = 24;
/** The penalty for covering a series, where moving on to the next anchor costs 1. */
const COVERING_COST = 30;
const GAP = 3;

/** The box of a label, extended almost to the line at `y` that it names. */
function reachingTo(box: Box, y: number): Box {
  const [top, bottom] = [Math.min(box.y, y + GAP), Math.max(box.y + box.height, y - GAP)];
  return { ...box, y: top, height: bottom - top };
}

export class Labels {
  readonly placed: Label[] = [];
  readonly fontSize: number;

  constructor(fontSize: number) {
    this.fontSize = fontSize;
  }

  widthOf(text: string): number {
    return widthOf(text, { size: this.fontSize, isBold: true });
  }

  shortened(text: string, width: number): string {
    let truncated = text;
    while (truncated.length > 1 && this.widthOf(truncated) > width)
      truncated = `${truncated.slice(0, -2).trimEnd()}…`;
    return truncated;
  }

  boxOf({ text, x, y, anchor, isBold }: Label): Box {
    const width = widthOf(text, { size: this.fontSize, isBold });
    const left = x - { start: 0, middle: width / 2, end: width }[anchor];
    return { x: left - 1, y: y - 0.8 * this.fontSize, width: width + 2, height: this.fontSize };
  }

  put(label: Label): void {
    if (label.text !== '') this.placed.push(label);
  }

  putIfFree(label: Label): boolean {
    if (!this.isFree(label)) return false;
    this.put(label);
    return true;
  }

  private isFree(label: Label): boolean {
    const box = this.boxOf(label);
    return !this.placed.some((other) => boxesOverlap(box, this.boxOf(other)));
  }

  /** Places the label of each series above or below one of its anchors, at the position with the lowest cost. */
  labelSeries(chart: Chart, range: Range, plot: Box, faultLines: readonly Box[]): void {
    const toPixels = ({ us }: Point, value: number) => ({
      x: plot.x + pixelOf(range, plot.width, us),
      y: plot.y + plot.height * (1 - Math.min(1, value / chart.top)),
    });
    const boxesOf = ({ points, fill, stroke = 1 }: Series): Box[] =>
      points.flatMap((point, i): Box | [] => {
        const before = points[i - 1];
        if (!before || Number.isNaN(before.value + point.value)) return [];
        const [a, b] = [toPixels(before, before.value), toPixels(point, point.value)];
        const bottom = fill === 'solid' ? toPixels(point, point.base ?? 0).y : Math.max(a.y, b.y);
        return {
          x: a.x - stroke / 2,
          y: Math.min(a.y, b.y) - stroke / 2,
          width: b.x - a.x + stroke,
          height: bottom - Math.min(a.y, b.y) + stroke,
        };
      });
    const seriesBoxes = chart.series.flatMap(boxesOf);
    // Text is harder to read across a bar than across a line, so a bar counts twice.
    const barBoxes = chart.series.filter(({ fill }) => fill === 'solid').flatMap(boxesOf);
    for (const { label, ink } of chart.series) {
      if (!label) continue;
      const rivals = label.isOptional
        ? chart.series.filter((one) => one.label !== label).flatMap(boxesOf)
        : [];
      const text = this.shortened(label.text, plot.width);
      const half = this.widthOf(text) / 2;
      const visibleAnchors = label.anchors.filter(({ us }) => us >= range.fromUs && us <= range.toUs);
      const anchors = visibleAnchors.filter(
        (_, i) => i % Math.ceil(visibleAnchors.length / MAX_ANCHORS) === 0,
      );
      const placements = anchors.flatMap((anchor, i) => {
        const { x, y } = toPixels(anchor, anchor.value);
        // Shifting a label sideways may keep it off the vertical line of a fault.
        const middles = [x, x + half + GAP, x - half - GAP].map((one) =>
          Math.min(plot.x + plot.width - half, Math.max(plot.x + half, one)),
        );
        const above = Math.max(0.8 * this.fontSize, y - GAP - 2);
        const baselines = [above, y + GAP + this.fontSize, above - this.fontSize - 1];
        const candidates = baselines.flatMap((baseline, row) =>
          middles.map((middle, shift) => ({ baseline, middle, way: row + (shift > 0 ? 0.9 : 0) })),
        );
        return candidates.flatMap(({ baseline, middle, way: penalty }) => {
          const one: Label = {
            text,
            x: middle,
            y: baseline,
            anchor: 'middle',
            ink,
            isBold: true,
            hasHalo: true,
          };
          if (baseline < 0.8 * this.fontSize || baseline > plot.y + plot.height - 2 || !this.isFree(one))
            return [];
          const box = this.boxOf(one);
          if (rivals.some((other) => boxesOverlap(reachingTo(box, y), other))) return [];
          const covered = [seriesBoxes, barBoxes, faultLines].filter((all) =>
            all.some((other) => boxesOverlap(box, other)),
          );
          const margin = { ...box, x: box.x - this.fontSize, width: box.width + 2 * this.fontSize };
          const crowds = this.placed.some((other) => other.isBold && boxesOverlap(margin, this.boxOf(other)));
          return { one, cost: i + COVERING_COST * (penalty / 3 + covered.length + Number(crowds) / 2) };
        });
      });
      const [best] = placements.sort((a, b) => a.cost - b.cost);
      if (best) this.put(best.one);
    }
  }
}
