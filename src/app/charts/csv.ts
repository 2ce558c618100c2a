/** The points of a chart as comma-separated values. */
import type { Chart } from '../../drawing/charts/chart';
import type { Range } from '../../drawing/charts/time-axis';
import { csvText } from '../../scenario/formats/csv';

/**
 * The values with one row per time and one column per line. A field is empty where a line has no point, and says
 * `unknown` where it has a gap. Times are in seconds, and the header names the units.
 */
export function csvOf(unit: string, lines: Chart['table']['columns'], range: Range): string {
  const columns = lines.map(
    (line) =>
      new Map(line.points.map(({ us, value }) => [us / 1e6, Number.isFinite(value) ? value : 'unknown'])),
  );
  const [from, to] = [range.fromUs / 1e6, range.toUs / 1e6];
  const times = [...new Set(columns.flatMap((column) => [...column.keys()]))]
    .filter((t) => t >= from && t <= to)
    .sort((a, b) => a - b);
  const head = ['time (s)', ...lines.map(({ title }) => (unit === '' ? title : `${title} (${unit})`))];
  const rows = times.map((t) => [t, ...columns.map((column) => column.get(t) ?? '')]);
  return csvText([head, ...rows]);
}
