/** Formats a resilience report as plain text, for the command line and the clipboard. */
import type { Report } from './findings';
import {
  baselineWarning,
  failureNote,
  loadRows,
  describeReportMethod,
  formatPercentRange,
  SLOWNESS_HEADING,
} from './report-words';

export function reportText(report: Report): string {
  const { says, adds, failures, slowness, limitMs } = report;
  const row = (number: string, title: string, note = ''): string =>
    `${number.padStart(10)}  ${title}. ${note}`.trimEnd();
  const blocks = [
    [says, adds, baselineWarning(report) ?? []].flat(),
    [
      `Single failures, and the requests without a good answer within ${limitMs} ms`,
      ...failures.map((one) => row(formatPercentRange(one.harmed), one.title, failureNote(one))),
    ],
    slowness.length > 0
      ? [SLOWNESS_HEADING, ...slowness.map(({ run, title }) => row(formatPercentRange(run.share), title))]
      : [],
    [...loadRows(report).map(({ title, note }) => `${title}. ${note}`), ...report.growth],
    [describeReportMethod(report)],
  ];
  return blocks.flatMap((lines) => (lines.length > 0 ? lines.join('\n') : [])).join('\n\n');
}
