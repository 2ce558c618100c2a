/** The lines on harm that the status of a request does not show: losses, stale reads, backlogs, violated invariants. */
import { worstFirst } from '../../../kernel/metrics/harm';
import { grouped } from '../../../nodes/wording/phrases';
import { exactForm, node, say, withLinks, type NarrationPart } from '../../shared/narration-parts';
import type { IncidentLine } from '../log';
import type { Meter } from '../record/meters';
import type { LevelRow, ViolationRow } from '../record/tally';
import { countOf, groupedBy, ofType, type Finding, type Incident } from './findings';
import { frameOf } from './wording';

/** Within one block, a violation this close to the first case of a loss is told by that loss. */
const SAME_LOSS_US = 1_000_000;

/** Kinds name a level in the present tense, as the charts and the line on the present show it. */
const PAST: Readonly<Partial<Record<string, string>>> = { is: 'was', are: 'were', has: 'had', have: 'had' };
const PRESENT_VERB = /\b(is|are|has|have|waits?|fires?|needs?|counts?)\b/;

function inPastTense(words: string): string {
  return words.replace(PRESENT_VERB, (verb) => PAST[verb] ?? verb.replace(/e?s?$/, 'ed'));
}

export function amountWords({ harm }: Meter, count: number): string {
  return `${grouped(count)} ${count === 1 ? harm.one : harm.many}`.replace(/ \(.*\)$/, '');
}

/** The reason that held for longest while a level rose. */
function mainReason(findings: readonly Finding<LevelRow>[]): string | undefined {
  const samples = findings.flatMap(({ row }) => Object.entries(row.reasons));
  const total = (group: typeof samples): number => group.reduce((sum, [, count]) => sum + count, 0);
  return groupedBy(samples, ([text]) => text)
    .sort((a, b) => total(b) - total(a))
    .at(0)?.[0][0];
}

function meterLine(
  { visibility, session }: Incident,
  meter: Meter,
  findings: readonly Finding[],
): IncidentLine {
  const { harm, isLevel, metrics } = meter;
  const levels = ofType(findings, 'level');
  const peak = levels
    .map(({ row }) => row)
    .sort((a, b) => b.count - a.count)
    .at(0);
  const count = peak?.count ?? countOf(findings);
  const base = levels.at(0)?.row.base ?? 0;
  const words = amountWords(meter, count);
  const reason = mainReason(levels) ?? harm.because;
  const holder = peak && peak.holder >= 0 ? session.model.nodes[peak.holder].id : '';
  const where =
    holder !== '' && reason === undefined && visibility.isDrawn(holder) ? say` at ${node(holder)}` : '';
  const rise = base > 0 ? `, ${grouped(count - base)} more than before` : '';
  const { atUs, toUs, suffix, ...frame } = frameOf(findings);
  const names = metrics.map(({ name }) => name);
  return {
    key: meter.topic,
    tone: harm.stays ? 'bad' : 'warn',
    lead: exactForm(withLinks(isLevel ? `${count > 1 ? 'Up to ' : ''}${inPastTense(words)}` : words)),
    rest: say`${where}${rise}${reason === undefined ? '' : say`: ${withLinks(reason)}`}${suffix}`,
    ...frame,
    atUs,
    measure: { of: isLevel ? 'peak' : 'growth', count, fromUs: atUs, toUs, names, ...(base > 0 && { base }) },
  };
}

/** An invariant's message is free text, whose first sentence tells the violation. */
function violationWords({ session, visibility }: Incident, row: ViolationRow): NarrationPart[] {
  const { headline, brief, title } = session.model.invariants[row.invariant];
  const [text] = (headline ?? brief ?? row.text).replace(/\.$/, '').split(/\. (?=[A-Z])/);
  return visibility.hiddenIn([{ text }]).length > 0 ? say`“${title}”` : [{ text }];
}

function violationLine(incident: Incident, finding: Finding<ViolationRow>): IncidentLine {
  const { row } = finding;
  const { atUs, interval, isCombined, suffix } = frameOf([finding]);
  const rest = say`: ${violationWords(incident, row)}${suffix}`;
  return {
    key: row.topic,
    tone: 'bad',
    lead: say`Invariant violated`,
    rest,
    interval,
    atUs,
    isCombined,
    event: row.event,
  };
}

/** The worst first. Each harm is told once, even if several metrics or an invariant count it. */
export function harmLines(incident: Incident, findings: readonly Finding[]): IncidentLine[] {
  const { meters, model } = incident.recorder.setup;
  const groups = groupedBy(ofType(findings, 'growth', 'level'), ({ row }) => row.topic)
    .flatMap((group) => {
      const meter = meters[group[0].row.meter];
      const { to } = meter.harm;
      return to ? { meter, harm: { ...meter.harm, to }, line: meterLine(incident, meter, group) } : [];
    })
    .sort((a, b) => (b.line.measure?.count ?? 0) - (a.line.measure?.count ?? 0));
  const told = groupedBy(groups, ({ meter, harm }) => harm.sameLoss ?? meter.topic)
    .map(([largest]) => largest)
    .sort((a, b) => worstFirst(a.harm, b.harm) || meters.indexOf(a.meter) - meters.indexOf(b.meter));
  const violations = ofType(findings, 'violation').flatMap((finding) => {
    const { metric } = model.invariants[finding.row.invariant];
    const isSameLoss = ({ harm, line }: (typeof told)[number]): boolean =>
      harm.stays === true && Math.abs((line.atUs ?? 0) - finding.row.fromUs) < SAME_LOSS_US;
    const counted = told.find(({ harm }) => harm.metric === metric) ?? told.find(isSameLoss);
    if (counted) Object.assign(counted.line, { tone: 'bad', event: finding.row.event });
    return counted ? [] : violationLine(incident, finding);
  });
  const lines = told.map(({ line }) => line);
  return [
    ...lines.filter(({ tone }) => tone === 'bad'),
    ...violations,
    ...lines.filter(({ tone }) => tone !== 'bad'),
  ];
}
