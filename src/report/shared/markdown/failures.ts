/** The table of failures in a report's Markdown. Faults whose figures and notes read the same share a row. */
import { counted } from '../../../scenario/text/wording';
import { describeRowDetails, FAILURE_HEADINGS, formatFailureCells, isNotable } from '../failure-rows';
import { groupBy, mergeFaultTitles } from '../fault-lists';
import type { Failure, Report } from '../findings';
import { incidentCells } from '../incidents/words';
import type { Replays } from './replays';
import { escapeText, formatFold, formatList, formatSection, formatTable } from './syntax';

const titlesOf = (failures: readonly Failure[]): string[] => failures.map(({ title }) => title);

function formatResultCells(failure: Failure, { scale, slo }: Report): string[] {
  return [...formatFailureCells(failure, scale).slice(1), describeRowDetails(failure, slo)]
    .map(escapeText)
    .map((cell) => (/^FAIL\??$/.test(cell) ? `**${cell}**` : cell));
}

function formatHarmless({ failures, slo }: Report): string {
  const harmless = failures.filter((failure) => !isNotable(failure));
  const items = groupBy(harmless, (failure) =>
    failure.slo?.isCertain === false ? ` (${incidentCells(failure).slo})` : '',
  ).flatMap(([doubt, some]) => mergeFaultTitles(titlesOf(some)).map((phrase) => escapeText(phrase + doubt)));
  return formatFold(`No impact${slo ? ', and within the SLO' : ''}: ${counted(harmless.length, 'fault')}`, [
    formatList(items),
  ]);
}

export function formatFailures(report: Report, { cellOf }: Replays): string {
  const groups = groupBy(report.failures.filter(isNotable), (failure) =>
    formatResultCells(failure, report).join('|'),
  ).map(([, equal]) => equal);
  const rows = groups.map((equal) => [
    escapeText(mergeFaultTitles(titlesOf(equal), Infinity).join('; ')),
    ...formatResultCells(equal[0], report),
    cellOf(equal[0].run),
  ]);
  const mergedRuns = groups
    .flatMap((equal) => (equal.length > 1 ? equal : []))
    .flatMap(({ title, run }) => (cellOf(run) ? `${escapeText(title)}: ${cellOf(run)}` : []));
  return formatSection('### Single failures', [
    formatTable([...FAILURE_HEADINGS, 'Note', 'Run'], rows),
    formatHarmless(report),
    formatFold('The run of each fault in a merged row', [formatList(mergedRuns)]),
  ]);
}
