/**
 * The table of a sweep, with one row per point. The widths are known before the first row, so that each row can be
 * printed at once.
 */
import type { SweepFigure } from '../run/shared/sweep/figures';
import type { SampleStatistics } from '../run/shared/sweep/statistics';
import { seedCount, type SweepPlan } from '../run/shared/sweep/sweep-plan';
import type { KnobValues } from '../scenario/model/build';

const GAP = '  ';
/** Width of a mean and its interval, such as `1234 ±56`. */
const CELL = 14;

export class SweepTable {
  private readonly plan: SweepPlan;
  /** One column per figure. The title of a chart stands above its first column. */
  private readonly columns: readonly { title: string; label: string; width: number }[];

  constructor(plan: SweepPlan, figures: readonly SweepFigure[]) {
    this.plan = plan;
    this.columns = figures.map(({ chart, unit, label }, index) => {
      const isFirst = index === 0 || figures[index - 1].chart !== chart;
      const title = isFirst ? `${chart}${unit === '' ? '' : `, ${unit}`}` : '';
      const isOnly = figures.filter((other) => other.chart === chart).length === 1;
      return { title, label, width: Math.max(CELL, label.length, isOnly ? title.length : 0) };
    });
  }

  /** The lines above the rows: the meaning of the numbers, the charts, and their lines. */
  header(): string {
    const { seeds } = this.plan;
    const means = `Means over seeds ${seeds.join('..')} with 95 % intervals.`;
    const above = this.columns.map(({ title, width }) => title.padEnd(width));
    const below = this.columns.map(({ label, width }) => label.padEnd(width));
    const targets = this.knobs(({ target }) => target);
    return `${means}\n\n${line([...targets.map((text) => ' '.repeat(text.length)), ...above])}${line([...targets, ...below])}`;
  }

  /** A row for a point: its knobs, and the spread of each figure over the seeds. */
  row(varied: KnobValues, spreads: readonly SampleStatistics[]): string {
    const cells = spreads.map((spread, index) => this.cell(spread).padEnd(this.columns[index].width));
    return line([...this.knobs(({ target }) => String(varied[target])), ...cells]);
  }

  private knobs(text: (axis: SweepPlan['axes'][number]) => string): string[] {
    return this.plan.axes.map((axis) => {
      const widths = [axis.target, ...axis.values].map((value) => String(value).length);
      return text(axis).padEnd(Math.max(...widths));
    });
  }

  private cell({ count, mean, margin }: SampleStatistics): string {
    if (count === 0) return 'unknown';
    const interval = Number.isNaN(margin) ? '' : ` ±${short(margin, 2)}`;
    // Some runs had nothing to measure.
    const few = count < seedCount(this.plan) ? ` n ${count}` : '';
    return `${short(mean, 4)}${interval}${few}`;
  }
}

function line(cells: readonly string[]): string {
  return `${cells.join(GAP).trimEnd()}\n`;
}

/** A number with this many digits, but at least all digits before the point. */
function short(value: number, digits: number): string {
  return String(Math.abs(value) >= 10 ** digits ? Math.round(value) : Number(value.toPrecision(digits)));
}
