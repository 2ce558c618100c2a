/** Formats a resilience report as plain text, for the command line. */
import {
  describeColumns,
  describeRowDetails,
  FAILURE_HEADINGS,
  formatFailureCells,
  listCaveats,
} from './failure-rows';
import type { Report } from './findings';
import { loadRows, describeReportMethod, formatPercentRange, SLOWNESS_HEADING } from './report-words';

interface Row {
  cells: readonly string[];
  note?: string;
}

/** A table without its empty columns. All but the first are aligned to the right, and a note stands below its row. */
function tableLines(heads: readonly string[], rows: readonly Row[]): string[] {
  const all: Row[] = [{ cells: heads }, ...rows];
  const columns = [...heads.keys()]
    .filter((column) => rows.some(({ cells }) => cells[column] !== ''))
    .map((column) => ({ column, width: Math.max(...all.map(({ cells }) => cells[column].length)) }));
  return all.flatMap(({ cells, note }) => [
    columns
      .map(
        ({ column, width }) => `  ${column === 0 ? cells[0].padEnd(width) : cells[column].padStart(width)}`,
      )
      .join(''),
    ...(note ? [`      ${note}`] : []),
  ]);
}

export function reportText(report: Report): string {
  const { says, failures, slowness, slo, scale } = report;
  const failureRows = failures.map((one) => ({
    cells: formatFailureCells(one, scale),
    note: describeRowDetails(one, slo),
  }));
  const slownessRows = slowness.map(({ run, title }) => ({ cells: [title, formatPercentRange(run.share)] }));
  const blocks = [
    [says, ...listCaveats(report), ...(slo ? [slo.says] : [])],
    failures.length > 0
      ? ['Single failures', ...tableLines(FAILURE_HEADINGS, failureRows), describeColumns(report)]
      : [],
    slowness.length > 0 ? [SLOWNESS_HEADING, ...tableLines(FAILURE_HEADINGS.slice(0, 2), slownessRows)] : [],
    [...loadRows(report).map(({ title, note }) => `${title}. ${note}`), ...report.growth],
    [describeReportMethod(report)],
  ];
  return blocks.flatMap((lines) => (lines.length > 0 ? lines.join('\n') : [])).join('\n\n');
}
