/**
 * Formats the sentences and figures of a resilience report, for the page and the command line. Those of incidents and
 * of the SLO are in `incidents/words.ts`.
 */
import { cardsOf, groupOf, hasHelpers } from '../../scenario/cards/cards';
import { US_PER_S } from '../../kernel/shared/time';
import type { Scenario } from '../../scenario/system/types';
import { counted } from '../../scenario/text/wording';
import { MIN_DEFAULT_LIMIT_MS, IMPACT_THRESHOLD } from './comparing';
import type { Failure, Load, Range, Report, Sample } from './findings';
import type { Fault, Part } from './jobs';

export const NO_REPORT = {
  noClients: 'This system has no clients, so there are no requests that a failure could affect.',
  noRequests: 'The clients of this system send no steady requests, so there is no impact to measure.',
  noParts: 'There are only clients and managed services, so add a component of your own that could fail.',
  noAnswers: 'No request succeeds even without a failure, so run the system and fix that first.',
  stopped: 'No fault was tried: the report was stopped while it measured the baseline.',
  tooHeavy:
    'This system has too much traffic for so many runs, so lower its rates and its workers by the same factor.',
};

/** The default latency limit: twice the baseline p99, rounded to two significant digits. */
export const defaultLimitMs = (p99Ms: number): number =>
  Math.max(MIN_DEFAULT_LIMIT_MS, Number((2 * p99Ms).toPrecision(2)));

export const joinWithConjunction = (names: readonly string[], conjunction: string): string =>
  [names.slice(0, -1).join(', '), names.at(-1)].filter(Boolean).join(` ${conjunction} `);

function formatRange(range: Range, show: (value: number) => string): string {
  return [...new Set(range.map(show))].join('–');
}

/** Rounds to a whole percentage, but never up to 100. */
export const wholePercent = (share: number): number =>
  share < 1 ? Math.min(99, Math.round(100 * share)) : 100;

/** `28–37 %`, `0.4 %`, `<0.1 %`: a share that is not 0 never looks like 0. */
export function formatPercentRange(share: Range | number): string {
  const range: Range = typeof share === 'number' ? [share, share] : share;
  if (range[1] > 0 && range[1] < 0.0005) return '<0.1 %';
  return `${formatRange(range, (one) => String(one < 0.01 ? Math.round(1000 * one) / 10 : wholePercent(one)))} %`;
}

export function formatAmountRange(range: Range): string {
  return formatRange(range, (value) => Number(value.toPrecision(value < 100 ? 2 : 3)).toLocaleString('en'));
}

export function faultTitle(part: Part, fault: Fault, isLeader: boolean, factors?: Range): string {
  const { name, isZone, members, unit, hasPrimary } = part;
  if (isZone) return `zone ${name} goes down`;
  const leader = hasPrimary || part.hasStandby ? 'the primary' : 'the leader';
  const member = isLeader ? leader : hasPrimary ? 'a replica' : `1 of ${members} ${unit}`;
  const who = members === 1 ? name : name === unit && !isLeader ? member : `${member} of ${name}`;
  if (fault.action === 'slow')
    return `${who} is ${factors ? formatAmountRange(factors) : fault.factor} times slower`;
  return `${who} ${fault.action === 'crash' ? 'crashes silently' : 'refuses connections'}`;
}

/** A warning for a system whose requests fail or are slow even without a fault; else null. */
export function baselineWarning({ calm: baseline }: Report): string | null {
  if (baseline.harmed[1] < IMPACT_THRESHOLD / 2) return null;
  return `Even without a failure, ${formatPercentRange(baseline.harmed)} of requests are failed or slow. The numbers include them.`;
}

/** Describes the blast radius and the side effect of a failure; may be empty. */
export function failureNote({ spreads, also }: Failure): string {
  const spread =
    spreads && `Affects ${formatPercentRange(spreads.harmed)} of ${spreads.to}, which do not depend on it`;
  return [spread, also].flatMap((one) => (one === null ? [] : `${one}.`)).join(' ');
}

/** The rows about capacity: one, or two with an autoscaler. */
export function loadRows(report: Report): { title: string; note: string; run: Sample }[] {
  const { load, slowRise } = report;
  if (!load) return [];
  if (!slowRise) return [loadRow(load, '')];
  return [
    loadRow(load, ' after a sudden step'),
    loadRow(slowRise, ' after a slow ramp-up, with all servers started'),
  ];
}

function loadRow(load: Load, when: string) {
  const { tips, perSec, times, full, fallsBehind, why, heldSec, isClosedLoop, also, run } = load;
  const notes = [
    `That is ${formatAmountRange(times)} times the baseline load${tips && times[1] < 1 ? ', so it is over capacity now' : ''}.`,
    full.length > 0 && `Bottleneck: ${full.join(' or ')}.`,
    fallsBehind && 'Clients notice nothing, but the backlog grows.',
    why ?? false,
    tips && load.seeds < load.triedSeeds && `It saturates in only ${load.seeds} of ${load.triedSeeds} runs.`,
    isClosedLoop && 'Users wait for their responses, which limits the load.',
    also !== null && !fallsBehind && `${also}.`,
    !fallsBehind && `Each load was held for only ${heldSec} s, so a safe load is lower.`,
  ];
  return {
    title: `Capacity: ${tips ? '' : 'at least '}${formatAmountRange(perSec)} req/s${when}`,
    run,
    note: notes.filter((note) => note !== false).join(' '),
  };
}

/** A database has the name of its router. That needs a word where a file gives its servers an unrelated name. */
export function describeRouterNames(scenario: Scenario): string[] {
  return cardsOf(scenario)
    .filter(hasHelpers)
    .flatMap(({ name, part, members, nodes }) => {
      const servers = groupOf(members[0]);
      if (servers === name || servers.startsWith(`${name}-`)) return [];
      const groups = [...new Set(nodes.map(groupOf))].join(', ');
      return `Here, ${name} means the whole database (${groups}): its failures and its load are those of the ${part?.unit?.[1] ?? 'servers'} in ${servers}.`;
    });
}

/** A zone's failure spares whatever has no zone, which flatters a system that has zones only in part. */
export function describeUnzoned(scenario: Scenario, parts: readonly Part[]): string[] {
  if (!parts.some(({ isZone }) => isZone)) return [];
  const names = cardsOf(scenario)
    .filter(({ name }) => parts.some((part) => part.name === name && !part.isZone))
    .flatMap(({ name, members }) => {
      const count = members.filter(({ zone }) => zone === undefined).length;
      return count === 0 ? [] : count === members.length ? name : `${counted(count, 'instance')} of ${name}`;
    });
  return names.length > 0
    ? [
        `In no zone, and so untouched by every zone failure: ${names.join(', ')}. Set their zones to test that.`,
      ]
    : [];
}

/** Notes for the helper nodes of a card, into which the report injects no faults. */
export function describeSkippedHelpers(scenario: Scenario): string[] {
  return cardsOf(scenario)
    .filter(hasHelpers)
    .map(
      ({ name, part }) =>
        `Of ${name}, only the servers that hold data were broken. Its request routing and its ${part?.id === 'shard' ? 'shard map' : 'failover coordinator'} are assumed to stay available.`,
    );
}

export function formatRequestRate({ asked, fromUs, toUs }: Sample): string {
  const perSec = (asked * US_PER_S) / (toUs - fromUs);
  return `${formatAmountRange([perSec, perSec])} req/s`;
}

/** Explains how the figure of a row follows from its run. */
export function describeSample(
  { fromUs, toUs, asked, harmed: impacted, unsent, share, settledAtUs }: Sample,
  limitMs: number,
): string {
  const when = `From ${fromUs / US_PER_S} to ${toUs / US_PER_S} s`;
  const count = `${impacted.toLocaleString('en')} of ${counted(asked, 'request')}`;
  const unsentNote = unsent > 0 ? `, and waiting users send ${unsent.toLocaleString('en')} fewer` : '';
  const settledNote =
    settledAtUs === undefined ? '' : ` The counts after ${settledAtUs / US_PER_S} s are extrapolated.`;
  return `${formatPercentRange(share)} failed or slow in this run. ${when}, ${count} fail or take over ${limitMs} ms${unsentNote}.${settledNote}`;
}

export const SLOWNESS_HEADING = `The least slowdown tried that affects over ${100 * IMPACT_THRESHOLD} % of requests`;

export function describeReportMethod({ runs, seeds, cuts, slo, calm: { p99Ms } }: Report): string {
  const defaultLimit = 2 * p99Ms < MIN_DEFAULT_LIMIT_MS ? `${MIN_DEFAULT_LIMIT_MS} ms` : 'about twice that';
  return [
    `Without a failure, the p99 latency is ${formatAmountRange([p99Ms, p99Ms])} ms.`,
    ...(slo ? [] : [`The default limit is ${defaultLimit}.`]),
    seeds.length > 1
      ? `Failures were tried up to ${seeds.length} times with different random traffic and at different moments, which gives the ranges.`
      : 'To save time, each failure was tried once.',
    `${counted(runs, 'run')} in all.`,
    ...cuts,
  ].join(' ');
}
