/** Attributes ongoing impact to an earlier fault, when a replay without the latest action shows the same impact. */
import { takesDown, type Input } from '../../kernel/input';
import { describeOpenFaults, actionNoun } from './action-words';
import { collectFacts, type Facts, type Sentence } from './facts';
import { affectedNodes, inputsIn } from './group-faults';
import { describeWorstImpact, impactSizes, describePermanentLoss, latestViolation } from './impact';
import { NarrationContext } from './context';
import {
  haveFailuresStopped,
  describeFailures,
  outageRule,
  countingPeriodWords,
  pendingRule,
} from './losses';
import { node, say } from './parts';
import { sourcesOf } from './requests';
import { describeSlowdown } from './slowness';
import type { NarrationPart } from './narration';

/** Two runs differ a little at random. The action adds to the failures only if it raises them by this fraction. */
const FAILURE_MARGIN = 0.1;
/** Backlogs and throughput vary more, so they must differ by this factor. */
const SIGNIFICANT_FACTOR = 1.25;
/** An outage began before the action if no request has succeeded since this long before it. */
const SILENT_US = 500_000;

/**
 * The rule for impact that an earlier fault causes; null when there is none, or the latest action contributes to it.
 */
export function impactOfEarlierFault(facts: Facts): Sentence | null {
  const { context } = facts;
  // Stopped clients send no requests, so a fault that stops them causes no further failures.
  const oldest = context.action.alsoOpen.findLast((one) => !stopsSource(context, one));
  if (!oldest || sourcesOf(context).every(({ up }) => !up)) return null;
  const action = { ...context.action, input: oldest, beganUs: oldest.atUs, alsoOpen: [] };
  const earlierFactsIn = ({ world }: NarrationContext): Facts =>
    collectFacts(new NarrationContext(context.session, action, context.charts, world), () => null);
  const earlier = earlierFactsIn(context);
  const isAlone = isOnlyCause(earlier, context);
  const sentence = describeEarlierImpact(
    earlier,
    isAlone ? say` because ${describeOpenFaults([oldest])}` : [],
  );
  if (!sentence) return null;
  const counterfactual = facts.counterfactual();
  if (
    counterfactual &&
    (failsMoreRequests(context, counterfactual) || !hasSameImpact(earlier, earlierFactsIn(counterfactual)))
  )
    return earlierOutage(earlier, facts);
  const impactsMore = counterfactual !== null && addsImpact(context, counterfactual);
  // Failed requests take precedence, whatever else the action does.
  if (impactsMore && sentence.rule === 'harm') return null;
  if (counterfactual && isAlone)
    return { ...sentence, addition: impactsMore ? describeMissedWork(context) : null };
  // Until the run without the action is available, the narration blames no single fault.
  const open = describeOpenFaults(context.action.alsoOpen);
  const addition = counterfactual
    ? say`it also happens without this ${actionNoun(context.action)}: ${open}`
    : open;
  return { ...(describeEarlierImpact(earlier, []) ?? sentence), addition };
}

/** An outage that began before the latest action is counted from its beginning, even if that action adds to it. */
function earlierOutage(earlier: Facts, { context, outcomes }: Facts): Sentence | null {
  const down = earlier.context.atUs < context.atUs && !outcomes.wasHealthy ? outageRule(earlier) : null;
  const hit = earlier.outcomes.from.length > 0 ? earlier.outcomes.from : sourcesOf(context);
  const isUnbroken = hit.every(
    ({ id }) => context.count(`${id}.requests.completed`, context.atUs - SILENT_US) === 0,
  );
  return down && isUnbroken ? { ...down, addition: describeOpenFaults(context.action.alsoOpen) } : null;
}

/** Describes the work that is not done while the latest action's target is unavailable. */
function describeMissedWork(context: NarrationContext): NarrationPart[] | null {
  const missed =
    context.target && context.isTargetUnavailable
      ? context.kindOf(context.target).narration?.missed
      : undefined;
  return missed === undefined ? null : say`without ${node(context.action.input.target)}, ${missed}`;
}

function stopsSource(context: NarrationContext, input: Input): boolean {
  return (
    (takesDown(input.action) || input.action === 'pause') &&
    sourcesOf(context).some(({ id }) => affectedNodes(input).includes(id))
  );
}

/** Whether the same rule applies in both runs, and no client is affected only in the run with the action. */
function hasSameImpact(actual: Facts, counterfactual: Facts): boolean {
  const hit = counterfactual.outcomes.from.map(({ id }) => id);
  const { from } = actual.outcomes;
  return (
    describeEarlierImpact(actual, [])?.rule === describeEarlierImpact(counterfactual, [])?.rule &&
    (hit.length === 0 || (from.length > 0 && from.every(({ id }) => hit.includes(id))))
  );
}

/** Whether the system was healthy before the earlier fault, and the latest action is the only input since. */
function isOnlyCause(
  { context: { action, baselineFromUs }, outcomes }: Facts,
  { session, nowUs, action: newest }: NarrationContext,
): boolean {
  const own = [action.input, newest.input].flatMap(inputsIn);
  const others = session.branch.inputs.filter((one) => !one.muted && !own.includes(one) && one.atUs <= nowUs);
  return outcomes.wasHealthy && others.every(({ atUs, untilUs }) => (untilUs ?? atUs) < baselineFromUs);
}

function describeEarlierImpact(earlier: Facts, because: NarrationPart[]): Sentence | null {
  const { context, outcomes } = earlier;
  const comma = because.length > 0 ? say`,${because}` : [];
  const down = outageRule(earlier, because);
  if (down) return { ...down, addition: null };
  const waiting = pendingRule(earlier);
  if (waiting) return { ...waiting, parts: say`${waiting.parts}${because}`, addition: null };
  if (outcomes.since.givenUp > 0 && !haveFailuresStopped(earlier))
    return {
      rule: 'loses',
      tone: 'bad',
      parts: say`${describeFailures(earlier)} ${countingPeriodWords(earlier)}${comma}`,
    };
  const impact = describeWorstImpact(context, true, 'so far') ?? describeSlowdown(context);
  if (!impact) return null;
  const loss = describePermanentLoss(context);
  return { rule: 'harm', tone: 'warn', parts: say`${loss ? say`${loss} so far` : impact}${comma}` };
}

/** Whether requests fare worse than in the run without the action. */
function failsMoreRequests(actual: NarrationContext, counterfactual: NarrationContext): boolean {
  // The action can also fail requests that were already in flight.
  const [lost, lostThere] = [actual, counterfactual].map((context) =>
    failedOrOverdueSince(context, context.atUs - context.latencyBoundUs),
  );
  if (lost - lostThere > FAILURE_MARGIN * failedOrOverdueSince(counterfactual, counterfactual.atUs))
    return true;
  // Closed-loop clients see few failures, but their throughput drops.
  return (
    !isSourceHit(actual) && SIGNIFICANT_FACTOR * successesSince(actual) + 1 < successesSince(counterfactual)
  );
}

/** Whether an impact metric, the latency or an invariant is worse than in the run without the action. */
function addsImpact(actual: NarrationContext, counterfactual: NarrationContext): boolean {
  const impactsThere = impactSizes(counterfactual);
  return (
    [...impactSizes(actual)].some(
      ([name, size]) => size > SIGNIFICANT_FACTOR * (impactsThere.get(name) ?? 0),
    ) ||
    (describeSlowdown(actual) !== null && describeSlowdown(counterfactual) === null) ||
    (latestViolation(actual) !== null && latestViolation(counterfactual) === null)
  );
}

function isSourceHit(context: NarrationContext): boolean {
  return (
    context.target !== undefined &&
    context.isTargetUnavailable &&
    context.kindOf(context.target).isSource === true
  );
}

/** The number of requests since a time that have failed or are overdue. */
function failedOrOverdueSince(context: NarrationContext, fromUs: number): number {
  const dueUs = Math.max(fromUs, context.nowUs - context.latencyBoundUs);
  const { asked, answered } = context.requestsSent(fromUs, dueUs);
  return asked - answered + context.requestsSent(dueUs).givenUp;
}

function successesSince(context: NarrationContext): number {
  return context.count('requests.completed', context.atUs);
}
