/** Describes the trade-offs of a fix: cost, latency, errors without any fault, and other failures that get worse. */
import { specOf, valuesOf } from '../../../builder/kinds';
import { drawnLinks } from '../../../builder/links';
import { US_PER_MS } from '../../../kernel/shared/time';
import { cardOf, cardsOf } from '../../../scenario/cards/cards';
import type { Scenario } from '../../../scenario/system/types';
import { counted } from '../../../scenario/text/wording';
import { describeSideEffect, impactShare, type TrialComparison } from '../comparing';
import { faultOf } from '../failures';
import type { Failure, Report } from '../findings';
import type { FailureIncident } from '../incidents/types';
import { dataClauses } from '../incidents/words';
import { formatAmountRange, formatPercentRange } from '../report-words';
import type { System } from './ideas';
import { losesMore, mean, outcomeOf } from './outcome';
import type { TrialRunner } from './trial-runner';

/** A failure has got worse when one run's impact is this far above the range in the report. */
const REGRESSION_MARGIN = 0.1;
/** Smaller increases than these, in relative latency and in the share of failed or slow requests, may be noise. */
const NOISE = { latencyRatio: 0.05, harmed: 0.003 };

export function formatMonthlyCost(euros: number): string {
  return euros === 0 ? 'Free.' : `${euros > 0 ? '+' : '−'}${Math.abs(euros).toLocaleString('en')} € a month.`;
}

/**
 * Describes what the fix makes worse when there is no fault.
 * @param baselines the runs of the modified system without a fault, each compared with the original system
 */
export function describeBaselineTradeOffs(baselines: readonly TrialComparison[]): string[] {
  const meansBeforeAndAfter = (read: (one: TrialComparison['baseline']) => number): number[] =>
    (['baseline', 'tried'] as const).map((which) => mean(baselines.map((one) => read(one[which]))));
  const [[impacted, impactedNow], [meanMs, meanMsNow]] = [
    meansBeforeAndAfter(impactShare),
    meansBeforeAndAfter(({ meanUs }) => meanUs / US_PER_MS),
  ];
  const formatPercent = (share: number): string => `${(100 * share).toFixed(1)} %`;
  const sideEffect = baselines.map((one) => describeSideEffect(one)).find((words) => words !== null);
  return [
    impactedNow > impacted + NOISE.harmed &&
      `Without a failure, ${formatPercent(impactedNow)} of requests are failed or slow, not ${formatPercent(impacted)}.`,
    meanMsNow > meanMs * (1 + NOISE.latencyRatio) &&
      `Latency is ${formatAmountRange([meanMsNow, meanMsNow])} ms, not ${formatAmountRange([meanMs, meanMs])}.`,
    sideEffect !== undefined && `Without a failure, ${sideEffect}.`,
  ].filter((words) => words !== false);
}

/** A side effect of the failure with the fix, unless its incident tells of one already. */
export function describeSideEffects(run: TrialComparison, incident: FailureIncident): string[] {
  const sideEffect = dataClauses(incident).length === 0 ? describeSideEffect(run) : null;
  return sideEffect === null ? [] : [`In the failure, ${sideEffect}.`];
}

/** A fix that changes the type of a component drops the settings that the new type lacks. */
export function describeDroppedSettings({ kinds, scenario }: System, changed: Scenario): string[] {
  return cardsOf(scenario).flatMap(({ name, front, part }) => {
    const card = cardOf(changed, name);
    if (!card || card.front.kind === front.kind) return [];
    const dropped = Object.entries(valuesOf(kinds, front))
      .filter(([param]) => param in (front.params ?? {}) || part?.main.includes(param))
      .filter(([param]) =>
        [card.front, ...card.members].every((node) => !(param in specOf(kinds, node).params)),
      )
      .map(([param, value]) => {
        const spec = specOf(kinds, front).params[param];
        return `${spec.title} (${`${String(value)} ${spec.type === 'number' ? spec.unit : ''}`.trim()})`;
      });
    return dropped.length > 0
      ? `With this fix, ${name} has no setting for ${dropped.join(' or ')}, so the figures after it do not include that.`
      : [];
  });
}

/** A fix for the failure `title` of `part`. */
interface Change {
  system: System;
  changed: Scenario;
  part: string;
  title: string;
}

interface Regressions {
  /** The failures that get worse, in a sentence each. */
  worse: string[];
  /** Another failure loses more writes with the fix. */
  losesWrites: boolean;
  /** A sentence, if some failures were not rerun. */
  unchecked: string[];
}

/** The other failures that can get worse: first those of the component itself, then those of its neighbours. */
function rowsAtRisk({ failures }: Report, { system, part, title }: Change): Failure[] {
  const links = drawnLinks(system.kinds, system.scenario);
  const isNeighbour = (name: string): boolean =>
    links.some(({ from, to }) => (from === part && to === name) || (from === name && to === part));
  const distance = (row: Failure): number => (row.part === part ? 0 : isNeighbour(row.part) ? 1 : 2);
  return failures
    .filter((row) => row.title !== title && row.fault !== 'kill' && row.harmed[1] < 1 - REGRESSION_MARGIN)
    .sort((a, b) => distance(a) - distance(b));
}

/** Reruns at most so many other failures with their worst seed, and crashes each new component. */
export async function findRegressions(
  runner: TrialRunner,
  report: Report,
  change: Change,
  mostReruns: number,
): Promise<Regressions> {
  const { system, changed } = change;
  const rows = rowsAtRisk(report, change);
  const reruns = rows.slice(0, mostReruns).map(async (row) => {
    const [fault, seedIndex] = [faultOf(row), Math.max(0, report.seeds.indexOf(row.run.seed))];
    const after = outcomeOf([await runner.runSeed(changed, fault, seedIndex)]);
    const isWorse = after.harmed[0] > row.harmed[1] + REGRESSION_MARGIN;
    const missesSlo = row.slo?.passes === true && after.slo?.passes === false && !after.slo.isNearEdge;
    const worse = isWorse
      ? `It is worse when ${row.title}: ${formatPercentRange(row.harmed)} → ${formatPercentRange(after.harmed)}.`
      : missesSlo && `It then misses the SLO when ${row.title}.`;
    // A failover of asynchronous replicas loses a write or none by chance, with or without the fix.
    return {
      worse,
      loses: after.incident.keepsLosing && losesMore(row.incident.lostWrites, after.incident.lostWrites),
    };
  });
  const crashes = cardsOf(changed)
    .filter(({ name }) => !cardOf(system.scenario, name))
    .map(async ({ name }) => {
      const { harmed, incident } = outcomeOf([
        await runner.runSeed(changed, { action: 'crash', part: name }, 0),
      ]);
      const hurts = harmed[0] > report.calm.harmed[1] + REGRESSION_MARGIN;
      const worse =
        hurts && `It adds ${name}, whose crash affects ${formatPercentRange(harmed)} of requests.`;
      return { worse, loses: incident.lostWrites[1] > 0 };
    });
  const all = await Promise.all([...reruns, ...crashes]);
  const left = rows.length - reruns.length;
  return {
    worse: all.flatMap(({ worse }) => (worse === false ? [] : worse)),
    losesWrites: all.some(({ loses }) => loses),
    unchecked: left > 0 ? [`It was not run against ${counted(left, 'other failure')}.`] : [],
  };
}
