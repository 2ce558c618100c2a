/** The lines on requests that failed, got a fallback or were slow, with their reasons. */
import { grouped } from '../../../nodes/wording/phrases';
import { formatLatency } from '../../../scenario/text/signal-format';
import { US_PER_MS } from '../../../kernel/shared/time';
import { link, node, say, textOf, type NarrationPart } from '../../shared/narration-parts';
import { countWords } from '../../shared/quantities';
import type { IncidentLine, LineMeasure } from '../log';
import { WHILE_BLOCKED } from '../record/diagnosis';
import { slowThresholdUs } from '../record/recording';
import { isDirect, type RequestRow } from '../record/tally';
import { countOf, groupedBy, ofType, type Finding, type Incident } from './findings';
import { fillNodes, frameOf, joinParts } from './wording';

type RequestFinding = Finding<RequestRow>;

const MAX_REASONS = 2;
/** A reason that begins so needs no "because". */
const PARTICIPLE = /^sent /;

function sortOf({ row: { outcome } }: RequestFinding): LineMeasure['of'] {
  return outcome === 'slow' || outcome === 'degraded' ? outcome : 'failed';
}

function verbOf(findings: readonly RequestFinding[], overUs: number): string {
  const [{ outcome }] = findings.map(({ row }) => row);
  if (outcome === 'slow') return `waited over ${formatLatency(overUs / US_PER_MS)}`;
  if (outcome === 'degraded') return 'got a fallback';
  if (outcome === 'failed' || findings.some(({ row }) => row.outcome !== outcome)) return 'failed';
  return outcome === 'timedOut' ? 'timed out' : `${countOf(findings) === 1 ? 'was' : 'were'} ${outcome}`;
}

/** The most frequent first. The messages that one fault has dropped are one reason, wherever that was. */
function byReason(findings: readonly RequestFinding[]): RequestFinding[][] {
  return mostFirst(
    groupedBy(findings, ({ row }) => (isDirect(row) ? row.fault : row.text.split(WHILE_BLOCKED)[0])),
  );
}

function mostFirst(groups: RequestFinding[][]): RequestFinding[][] {
  return groups.sort((a, b) => countOf(b) - countOf(a));
}

/** The rows of a reason that have its most frequent words. */
function typicalRows(reason: readonly RequestFinding[]): RequestRow[] {
  return mostFirst(groupedBy(reason, ({ row }) => row.text))[0].map(({ row }) => row);
}

function describeReasons(incident: Incident, findings: readonly RequestFinding[]): NarrationPart[] {
  const groups = byReason(findings);
  const wordsOf = (group: readonly RequestFinding[]): NarrationPart[] =>
    fillNodes(incident, typicalRows(group), 'or');
  if (groups.length === 1) return wordsOf(groups[0]);
  const named = groups.slice(0, MAX_REASONS).map((group) => {
    const words = wordsOf(group);
    return say`${grouped(countOf(group))} ${PARTICIPLE.test(textOf(words)) ? '' : 'because '}${words}`;
  });
  const others = countOf(groups.slice(MAX_REASONS).flat());
  return joinParts(others > 0 ? [...named, say`${grouped(others)} for other reasons`] : named, '; ');
}

function requestLine(
  incident: Incident,
  findings: readonly RequestFinding[],
  withReasons: boolean,
): IncidentLine {
  const { setup, actual } = incident.recorder;
  const of = sortOf(findings[0]);
  const { others } = findings[0].row;
  const count = countOf(findings);
  const reasons = withReasons ? say`: ${describeReasons(incident, findings)}` : [];
  const { atUs, toUs, suffix, ...frame } = frameOf(findings, reasons);
  const overUs = slowThresholdUs(actual.counts.baseline.slowestUs.charted);
  const names = setup.model.nodes.flatMap(({ id, group }, index) =>
    (others === '' ? setup.roles[index] === 'charted' : group === others) ? id : [],
  );
  const request = byReason(findings)[0].findLast(({ row }) => row.example > 0)?.row.example;
  const requests = link(countWords(count, 'request'), {
    asked: [findings[0].owner?.atUs ?? atUs, toUs],
    from: names,
    request,
  });
  return {
    key: `${of} ${others}`,
    tone: of === 'failed' && others === '' ? 'bad' : 'warn',
    lead: say`${requests}${others === '' ? '' : say` of ${node(others)}`} ${verbOf(findings, overUs)}`,
    rest: say`${reasons}${suffix}`,
    ...frame,
    atUs,
    request,
    measure: { of, count, fromUs: atUs, toUs, names, ...(of === 'slow' && { overUs }) },
  };
}

/** `failures` has at most one line, that of the clients which the charts count. */
export function requestLines(
  incident: Incident,
  all: readonly Finding[],
): Record<'failures' | 'others', IncidentLine[]> {
  const groups = groupedBy(ofType(all, 'requests'), (finding) => `${sortOf(finding)} ${finding.row.others}`);
  const failures = groups.find(([first]) => sortOf(first) === 'failed' && first.row.others === '') ?? [];
  const mainReason = (group: readonly RequestFinding[]): string => typicalRows(byReason(group)[0])[0].text;
  const others = groups.flatMap((group) => {
    const hasSameReason = failures.length > 0 && mainReason(group) === mainReason(failures);
    // Requests are slow before they time out.
    const isTold = sortOf(group[0]) === 'slow' && (hasSameReason || countOf(group) <= countOf(failures));
    return group === failures || isTold ? [] : requestLine(incident, group, !hasSameReason);
  });
  return { failures: failures.length > 0 ? [requestLine(incident, failures, true)] : [], others };
}
