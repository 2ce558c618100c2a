/** The points of a chart as comma-separated values. */
import type { Chart } from '../../drawing/charts/chart';
import type { Range } from '../../drawing/charts/time-axis';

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
  const rows = times.map((t) => [String(t), ...columns.map((column) => String(column.get(t) ?? ''))]);
  return csvText([head, ...rows]);
}

/** Rows of fields as comma-separated values. */
export function csvText(rows: readonly (readonly string[])[]): string {
  return rows.map((row) => `${row.map(escapeField).join(',')}\r\n`).join('');
}

/** Escapes a CSV field. Text that a spreadsheet would interpret as a formula gets a leading apostrophe. */
function escapeField(text: string): string {
  const formula = /^[=+\-@\t\r]/.test(text) && !Number.isFinite(Number(text));
  const safe = formula ? `'${text}` : text;
  return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
