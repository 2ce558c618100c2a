/** The single points of failure, for the top of a report's Markdown: a line for each kind of damage. */
import { groupBy, subjectOfFault } from '../fault-lists';
import { rangeOf } from '../comparing';
import type { Failure, Report } from '../findings';
import { formatPercentRange } from '../report-words';
import { describeUnbroken } from '../unbroken';
import { isAlwaysDown, isTotalOutage } from '../verdict';
import { escapeText, formatList, formatParagraph, formatSection } from './syntax';

interface Damage {
  label: string;
  isIn: (failure: Failure) => boolean;
  showsShare?: true;
}

/** The worst first. A component is named once, with its worst. */
const DAMAGES: readonly Damage[] = [
  { label: 'All or nearly all requests fail or are slow', isIn: isTotalOutage },
  { label: 'Acknowledged writes keep being lost', isIn: ({ incident }) => incident.keepsLosing },
  {
    label: 'Some requests stay failed or slow',
    isIn: ({ incident }) => incident.outcome === 'lasts' && incident.missingEvidence === null,
    showsShare: true,
  },
  { label: 'The backlog keeps growing', isIn: ({ incident }) => (incident.backlog?.growsPerSec ?? 0) > 0 },
  { label: 'Some acknowledged writes are lost', isIn: ({ incident }) => incident.lostWrites[1] > 0 },
  { label: 'Not shown to recover', isIn: ({ incident }) => incident.missingEvidence !== null },
];

function describeNone(report: Report): string {
  if (!report.coverage.isComplete) return 'Unknown: the report is incomplete.';
  return isAlwaysDown(report)
    ? 'Unknown: the system fails even without a fault.'
    : 'None found among the components that were broken.';
}

export function formatSinglePoints(report: Report): string {
  const losses = report.failures.filter(({ fault }) => fault !== 'slow');
  const subjects = groupBy(losses, ({ title }) => subjectOfFault(title));
  const lines = DAMAGES.flatMap((damage) => {
    const names = subjects
      .filter(([, rows]) => DAMAGES.find(({ isIn }) => rows.some(isIn)) === damage)
      .map(([subject, rows]) => {
        const share = rangeOf(rows.filter(damage.isIn).flatMap(({ harmed }) => harmed));
        return `**${escapeText(subject)}**${damage.showsShare ? ` (${escapeText(formatPercentRange(share))})` : ''}`;
      });
    return names.length > 0 ? `${damage.label}: ${names.join(', ')}` : [];
  });
  return formatSection('### Single points of failure', [
    formatList(lines) || describeNone(report),
    formatParagraph(describeUnbroken(report)),
  ]);
}
