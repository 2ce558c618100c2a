/** Writes the conclusion of a resilience report: the weakest components, and the single points of failure. */
import { counted } from '../../scenario/text/wording';
import { rangeOf, IMPACT_THRESHOLD } from './comparing';
import { clearlyMissesSlo, isSlight, rankByEvidence } from './failures';
import { isBaselineTight } from './incidents/slo';
import { dataClauses, formatCount, formatDuration, requestsClause } from './incidents/words';
import type { Coverage, Failure, Load, Report } from './findings';
import type { Part } from './jobs';
import { formatAmountRange, formatPercentRange, joinWithConjunction } from './report-words';

type ReportConclusion = Pick<Report, 'says' | 'weakest' | 'adds'>;
type ReportFindings = Omit<Report, keyof ReportConclusion>;

/** `api, db and zones a and b` */
export function listComponents(names: readonly string[], zones: readonly string[] = []): string {
  const named = names.filter((name) => zones.includes(name)).sort();
  const ofZones =
    named.length > 0 ? `zone${named.length > 1 ? 's' : ''} ${joinWithConjunction(named, 'and')}` : [];
  return joinWithConjunction(names.filter((name) => !zones.includes(name)).concat(ofZones), 'and');
}

const formatShareOf = (impacted: Failure['harmed']): string =>
  impacted[0] === 1 ? 'all' : `${formatPercentRange(impacted)} of`;

/** Whether consumers already lag under the normal load. */
export const lagsAtBaseline = (load: Load | null): load is Load & { fallsBehind: true } =>
  load !== null && load.fallsBehind && load.times[1] < 1;

/** Whether the loss of a component affects all requests, or nearly all. */
export const isTotalOutage = ({ fault, harms: hasImpact, harmed: impacted }: Failure): boolean =>
  fault !== 'slow' && hasImpact && impacted[0] >= 1 - IMPACT_THRESHOLD;

function describeCoverage({ tried, planned, untried }: Coverage, parts: readonly Part[]): string {
  const zones = parts.filter(({ isZone }) => isZone).map(({ name }) => name);
  const count = `${tried} of ${counted(planned, 'fault')} ${tried === 1 ? 'was' : 'were'} tried`;
  return untried.length > 0
    ? `${count}, so there is no verdict: some faults of ${listComponents(untried, zones)} are untried.`
    : `${count}, but the further runs and the load test are not done, so there is no verdict.`;
}

export function concludeReport(findings: ReportFindings, parts: readonly Part[]): ReportConclusion {
  const { failures, load, calm: baseline } = findings;
  if (!findings.coverage.isComplete)
    return { says: describeCoverage(findings.coverage, parts), weakest: null, adds: [] };
  const [first] = failures;
  // The worst row of each single point of failure.
  const fatalFailures = failures
    .filter(isTotalOutage)
    .filter((one, i, all) => all.findIndex(({ part }) => part === one.part) === i);
  const singlePoints = fatalFailures.flatMap(({ part }) => parts.filter(({ name }) => name === part));
  if (lagsAtBaseline(load))
    return {
      says: `The weakest component is ${load.full[0]}: it falls behind without any failure. It keeps up with ${formatAmountRange(load.perSec)} req/s, and clients send ${formatAmountRange(baseline.perSec)}.`,
      weakest: load.full[0],
      adds: describeSinglePoints(singlePoints, fatalFailures),
    };
  if (!first.spreads && singlePoints.length > 1 && singlePoints[0].name === first.part)
    return {
      says: `The worst single points of failure are ${joinWithConjunction(singlePoints.map(nameOf), 'and')}: losing one of them can affect ${formatCombinedShare(fatalFailures)} requests.`,
      weakest: first.part,
      adds: [],
    };
  const others = singlePoints.filter(({ name }) => name !== first.part);
  const rows = fatalFailures.filter(({ part }) => part !== first.part);
  const hasLargerFailure =
    first.spreads !== null && failures.some(({ harmed: impacted }) => impacted[0] > first.harmed[0]);
  const adds = [
    ...(hasLargerFailure
      ? ['A cascading failure like this is listed first, even above larger numbers.']
      : []),
    ...describeSinglePoints(others, rows),
  ];
  const ranked = rankByEvidence(failures);
  const [{ title, incident }] = ranked;
  if (incident.missingEvidence !== null && dataClauses(incident).length === 0)
    return {
      says: `There is no all-clear: when ${title}, ${incident.missingEvidence}.`,
      weakest: null,
      adds,
    };
  const { says, weakest } = ranked.every(isSlight)
    ? concludeSlight(findings, ranked[0])
    : headline(findings, ranked[0]);
  const isDoubtful =
    first.slo?.passes === false &&
    !first.slo.isCertain &&
    findings.slo?.baseline.passes === true &&
    !isBaselineTight(findings.slo);
  return { says: isDoubtful ? `The SLO may be missed when ${first.title}. ${says}` : says, weakest, adds };
}

function describeSinglePoints(parts: readonly Part[], rows: readonly Failure[]): string[] {
  return parts.length > 0
    ? [
        `Losing ${joinWithConjunction(parts.map(nameOf), 'or')} can affect ${formatCombinedShare(rows)} requests.`,
      ]
    : [];
}

function nameOf({ name, isZone, members }: Part): string {
  return isZone ? `zone ${name}` : members > 1 ? `one instance of ${name}` : name;
}

function formatCombinedShare(rows: readonly Failure[]): string {
  return formatShareOf(rangeOf(rows.flatMap(({ harmed: impacted }) => impacted)));
}

function headline(findings: ReportFindings, worst: Failure): Pick<Report, 'says' | 'weakest'> {
  const { part, title, harms: hasImpact, harmed: impacted, spreads, also, incident } = worst;
  const nameWeakest = (weakest: string, when: string, consequence: string) => {
    const name = when.startsWith(`zone ${weakest} `) ? `zone ${weakest}` : weakest;
    const what = when.startsWith(`${name} `)
      ? `it${when.slice(name.length)}`
      : when.replace(/^the (leader|primary) of \S+/, 'its $1');
    return { says: `The weakest component is ${name}: when ${what}, ${consequence}.`, weakest };
  };
  const ending = incident.outcome === 'recovers' ? `, for ${formatDuration(incident)}` : '';
  if (spreads)
    return nameWeakest(
      part,
      title,
      `${formatPercentRange(spreads.harmed)} of ${spreads.to} are failed or slow, though they do not depend on it${ending}`,
    );
  const clauses = [
    ...(incident.outcome === 'none' ? [] : [requestsClause(incident, impacted)]),
    ...dataClauses(incident),
  ];
  if (clauses.length > 0) return nameWeakest(part, title, clauses.join('; '));
  if (hasImpact) return nameWeakest(part, title, `${formatShareOf(impacted)} requests are failed or slow`);
  if (isAlwaysDown(findings)) return ALWAYS_DOWN;
  if (also !== null) return nameWeakest(part, title, also.replace(/^The /, 'the '));
  return clearlyMissesSlo(worst) && findings.slo?.baseline.passes
    ? nameWeakest(part, title, 'the SLO is missed')
    : concludeSlight(findings, worst);
}

export const isAlwaysDown = ({ calm: baseline }: ReportFindings): boolean =>
  baseline.harmed[1] >= 1 - IMPACT_THRESHOLD;

const ALWAYS_DOWN = {
  says: 'Nearly all requests are failed or slow without any failure, so no component stands out.',
  weakest: null,
};

/** Blips differ mostly by chance, so none of them makes its component the weakest. */
function concludeSlight(
  findings: ReportFindings,
  { title, incident }: Failure,
): Pick<Report, 'says' | 'weakest'> {
  if (isAlwaysDown(findings)) return ALWAYS_DOWN;
  const [bottleneck, slow] = [findings.load?.full.at(0), findings.slowness.at(0)];
  const weakest = bottleneck ?? slow?.part ?? null;
  if (incident.outcome === 'recovers') {
    const blip = `at worst ${formatCount(incident.requests, 'request', 'requests')} in ${formatDuration(incident)}, when ${title}`;
    const limit = bottleneck
      ? ` Under load, ${bottleneck} saturates first.`
      : slow
        ? ` That changes when ${slow.title}.`
        : '';
    return { says: `No single failure costs more than a blip: ${blip}.${limit}`, weakest };
  }
  const limit = bottleneck
    ? `, and under load the weakest component is ${bottleneck}`
    : slow
      ? `, until ${slow.title}`
      : '';
  return { says: `No single failure has much impact${limit}.`, weakest };
}
