/** The narration rules that apply while an action is in effect. The first rule that returns a sentence wins. */
import { unaffectedBy } from '../../kernel/contract';
import { meanOf, quantile } from '../../kernel/histogram';
import { takesDown } from '../../kernel/input';
import { findingIn } from '../../kernel/invariant';
import { US_PER_S } from '../../kernel/time';
import type { SimNode } from '../../kernel/world';
import { describeAbsence } from './absence';
import { describeOpenFaults, actionNoun } from './action-words';
import { describeLeaderless, findNewLeader, kindNarrationOf } from './reactions';
import { explainImpact } from './explanation';
import type { Facts, Sentence } from './facts';
import { affectedNodes } from './group-faults';
import { describeWorstImpact, latestViolation } from './impact';
import type { NarrationContext } from './context';
import {
  attributionWords,
  failuresStoppedRule,
  failedBefore,
  failuresRule,
  describeFailures,
  outageRule,
  pendingRule,
} from './losses';
import { impactOfEarlierFault } from './earlier-fault';
import { link, say, withLinks } from './parts';
import { countWords, formatSeconds, timeWords } from './quantities';
import { sourcesOf } from './requests';
import { chartedClients, describeHigherLatency } from './signal-words';
import { MIN_RESPONSES, describeSlowdown } from './slowness';
import type { NarrationPart } from './narration';

/** A violated invariant is narrated for this long. After that a badge shows it, and other rules apply again. */
const INVARIANT_US = 6 * US_PER_S;

type Rule = (facts: Facts) => Sentence | null;

export const RULES: readonly Rule[] = [
  violationRule,
  impactOfEarlierFault,
  customActionRule,
  crashedClientRule,
  unaffectedRule,
  absenceRule,
  missedWorkRule,
  outageRule,
  pendingRule,
  failuresStoppedRule,
  failuresRule,
  takeoverRule,
  leaderlessRule,
  reactionRule,
  slowNodeRule,
  latencyRule,
  impactRule,
  rarelyNeededRule,
  noTrafficRule,
  tooEarlyRule,
  noImpactRule,
];

/** An invariant that was violated recently, since the action. A counterexample is quoted in full, and stays. */
export function violationRule(facts: Facts): Sentence | null {
  const { context } = facts;
  const found = findingIn({ model: context.session.model, world: context.world });
  if (found && found.atUs >= context.atUs) {
    const parts = say`${found.says.replace(/\.$/, '')} ${link('(see why)', { event: found.event })}`;
    return { rule: 'invariant', tone: 'bad', parts };
  }
  const broken = latestViolation(context);
  if (!broken || context.nowUs - broken.atUs >= INVARIANT_US) return null;
  const parts = say`${broken.parts} ${link('(see the first case)', { event: broken.event })}`;
  const { alsoOpen, healedUs } = context.action;
  const base = { rule: 'invariant', tone: 'bad', parts } as const;
  if (alsoOpen.length === 0)
    return { ...base, addition: explainImpact(context) ?? describeFailuresSoFar(facts) };
  const counterfactual = healedUs === null ? facts.counterfactual() : null;
  const open = describeOpenFaults(alsoOpen);
  return counterfactual && latestViolation(counterfactual)?.id === broken.id
    ? { ...base, addition: say`it also happens without this ${actionNoun(context.action)}: ${open}` }
    : { ...base, addition: open };
}

function describeFailuresSoFar(facts: Facts): NarrationPart[] | null {
  return facts.outcomes.since.givenUp > 0 ? say`${describeFailures(facts)} ${attributionWords(facts)}` : null;
}

function customActionRule(facts: Facts): Sentence | null {
  const { context } = facts;
  const { action, args } = context.action.input;
  if (action !== 'do' || !context.target) return null;
  const count = (metric: string): number => Math.round(context.count(metric, context.atUs));
  const custom = kindNarrationOf(context, context.target)?.afterAction?.({
    action: String(args[0]),
    actor: context.target,
    nodes: context.world.nodes.filter(({ present }) => present),
    isAlone: context.action.alsoOpen.length === 0,
    count,
  });
  return custom
    ? {
        rule: 'action',
        tone: custom.tone,
        parts: withLinks(custom.says),
        addition: describeFailuresSoFar(facts),
      }
    : null;
}

function crashedClientRule(facts: Facts): Sentence | null {
  const { context } = facts;
  const { target } = context;
  if (!target || !takesDown(context.action.input.action) || context.kindOf(target).isSource !== true)
    return null;
  const areOthers = sourcesOf(context).some((one) => one.up && one.pauses === 0 && one !== target);
  if (areOthers && context.action.alsoOpen.length > 0 && outageRule(facts)) return null;
  // The other clients may be in neither the diagram nor the charts.
  const charted = chartedClients(context);
  const isLastCharted = charted.includes(target) && charted.every(({ up }) => !up);
  const others = isLastCharted
    ? say`it sends no more requests`
    : say`only the other clients still send requests`;
  const parts = areOthers ? others : say`no client sends requests any more`;
  return { rule: 'source', tone: 'calm', parts };
}

function unaffectedRule({ context }: Facts): Sentence | null {
  const { target, action: userAction } = context;
  if (!target) return null;
  const reasons = unaffectedBy(context.kindOf(target), target.params);
  const { action } = userAction.input;
  if (!Object.hasOwn(reasons, action)) return null;
  return { rule: 'unaffected', tone: 'calm', parts: say`nothing changes: it ${reasons[action]}` };
}

function takeoverRule(facts: Facts): Sentence | null {
  const { context } = facts;
  const leaderChange = findNewLeader(context, context.atUs);
  if (!leaderChange) return null;
  const { alsoOpen } = context.action;
  // Another fault may have caused the change, so the time since this one means nothing.
  if (alsoOpen.length > 0)
    return {
      rule: 'takeover',
      tone: 'good',
      parts: say`${leaderChange.parts} now`,
      addition: describeOpenFaults(alsoOpen),
    };
  const parts = say`${leaderChange.parts} after ${formatSeconds(leaderChange.atUs - context.atUs)}`;
  return {
    rule: 'takeover',
    tone: 'good',
    parts,
    addition: explainImpact(context) ?? describeNoFailures(facts),
  };
}

/** The leader is gone, and no node has taken over yet. */
function leaderlessRule({ context }: Facts): Sentence | null {
  const parts = describeLeaderless(context);
  const { alsoOpen } = context.action;
  const addition = parts && (alsoOpen.length > 0 ? describeOpenFaults(alsoOpen) : explainImpact(context));
  return parts && { rule: 'leaderless', tone: 'warn', parts: say`${parts} now`, addition };
}

function reactionRule(facts: Facts): Sentence | null {
  const { context, reactions } = facts;
  const answer = reactions.at(0);
  // An impact with its explanation is more informative, so a later rule takes this case.
  if (!answer || (describeWorstImpact(context) && explainImpact(context))) return null;
  const addition = describeWorstImpact(context) ?? describeSlowdown(context) ?? describeNoFailures(facts);
  return { rule: 'answer', tone: 'warn', parts: answer.parts, addition };
}

/** Says that no request was lost, but only once those that were in flight have had time to end. */
function describeNoFailures(facts: Facts): NarrationPart[] | null {
  const { context, outcomes } = facts;
  return outcomes.since.without === 0 &&
    !failedBefore(facts) &&
    context.sinceUs > Math.max(2 * US_PER_S, 2 * context.latencyBoundUs)
    ? say`no request was lost`
    : null;
}

function slowNodeRule({ context }: Facts): Sentence | null {
  const { action, args } = context.action.input;
  const says =
    action === 'slow' &&
    Number(args[0]) > 1 &&
    context.target &&
    kindNarrationOf(context, context.target)?.whileSlow;
  return says
    ? { rule: 'harm', tone: 'warn', parts: say`${says}`, addition: describeWorstImpact(context) }
    : null;
}

function latencyRule({ context }: Facts): Sentence | null {
  const parts = describeSlowdown(context);
  return (
    parts && {
      rule: 'slower',
      tone: 'warn',
      parts,
      addition: explainImpact(context) ?? describeWorstImpact(context),
    }
  );
}

function impactRule(facts: Facts): Sentence | null {
  const parts = describeWorstImpact(facts.context);
  return parts && { rule: 'harm', tone: 'warn', parts, addition: explainImpact(facts.context) };
}

function absenceRule(facts: Facts): Sentence | null {
  const parts = describeAbsence(facts.context, 'whileGone');
  const addition = parts && describeFailuresSoFar(facts);
  return parts && { rule: 'harm', tone: addition ? 'bad' : 'warn', parts, addition };
}

/** The target's work is not being done, and no other node of its kind can do it. */
function missedWorkRule(facts: Facts): Sentence | null {
  const { context } = facts;
  const { target } = context;
  if (!target || !context.isTargetUnavailable || hasHealthyPeer(context)) return null;
  const says = kindNarrationOf(context, target)?.missed;
  if (says === undefined) return null;
  const addition =
    describeFailuresSoFar(facts) ?? describeWorstImpact(context) ?? describeContinuingWork(facts, target);
  return { rule: 'harm', tone: 'warn', parts: say`${says}`, addition };
}

/** The work that continues without the target, when its counters show that it does. */
function describeContinuingWork({ context, outcomes }: Facts, target: SimNode): NarrationPart[] | null {
  const work = kindNarrationOf(context, target)?.goesOn;
  if (!work || outcomes.since.without > 0) return null;
  const fromUs = Math.max(context.atUs, context.nowUs - US_PER_S);
  const grows = (metric: string): boolean =>
    [metric, ...context.world.nodes.map(({ id }) => `${id}.${metric}`)].some(
      (name) => context.count(name, fromUs) >= 1,
    );
  return work.counters.every(grows) ? say`${work.says}` : null;
}

/** Whether another node of the target's kind is running and reachable. */
function hasHealthyPeer({ target, world, action }: NarrationContext): boolean {
  const isCutOff = (id: string): boolean =>
    action.alsoOpen.some((fault) => fault.action === 'isolate' && affectedNodes(fault).includes(id));
  return world.nodes.some(
    (one) => one.up && one.pauses === 0 && !isCutOff(one.id) && one !== target && one.kind === target?.kind,
  );
}

function rarelyNeededRule({ context }: Facts): Sentence | null {
  const only = context.target && kindNarrationOf(context, context.target)?.neededOnly;
  // Another fault may be just what the node is needed for.
  if (only === undefined || context.action.alsoOpen.length > 0) return null;
  return { rule: 'needless', tone: 'calm', parts: say`nothing follows for now: it is needed only ${only}` };
}

/** No request fails because none is sent or none ends, which must not be reported as good news. */
function noTrafficRule({ context, outcomes }: Facts): Sentence | null {
  const isAnyRunning = sourcesOf(context).some(({ up, pauses }) => up && pauses === 0);
  const isSilent = outcomes.isSilent && context.sinceUs >= Math.max(2 * US_PER_S, 2 * context.latencyBoundUs);
  if (isAnyRunning && !isSilent) return null;
  const { alsoOpen } = context.action;
  const { asked, answered, givenUp } = context.requestsSent(0);
  const isWaiting = isAnyRunning && asked > answered + givenUp;
  return {
    rule: isWaiting ? 'waits' : 'source',
    tone: isWaiting ? 'warn' : 'calm',
    parts: isWaiting ? say`no request succeeds now` : say`no client sends requests now`,
    addition: alsoOpen.length > 0 ? describeOpenFaults(alsoOpen) : null,
  };
}

/** Before twice the latency bound has passed, it is too early to tell. If that takes long, the sentence says why. */
function tooEarlyRule({ context }: Facts): Sentence | null {
  const { latencyBoundUs, sinceUs, target, action, atUs } = context;
  if (sinceUs >= Math.max(2 * US_PER_S, 2 * latencyBoundUs)) return null;
  const base = { rule: 'early', tone: 'calm' } as const;
  if (sinceUs > 2 * US_PER_S)
    return {
      ...base,
      parts: say`no client has noticed yet: responses may take ${timeWords(latencyBoundUs)}`,
    };
  const lost =
    target && takesDown(action.input.action) ? context.count(`${target.id}.requests.lost`, atUs) : 0;
  // The metric window that contains the action counts in part, so the count can be fractional.
  const inside = Math.round(lost);
  if (inside === 0) return { ...base, parts: say`no client has noticed yet` };
  const were = `${countWords(inside, 'request')} ${inside === 1 ? 'was' : 'were'}`;
  return { ...base, parts: say`${were} in it; no client has noticed yet` };
}

/** The kind's explanation of why redundancy hides the loss of one node; null when that does not apply. */
function describeRedundancy(context: NarrationContext): string | null {
  const { target } = context;
  if (!target || !context.isTargetUnavailable) return null;
  return hasHealthyPeer(context) ? (kindNarrationOf(context, target)?.spare ?? null) : null;
}

function noImpactRule({ context }: Facts): Sentence {
  const broken = latestViolation(context);
  if (broken) return { rule: 'harm', tone: 'warn', parts: broken.parts };
  const spare = describeRedundancy(context);
  if (spare !== null) return { rule: 'none', tone: 'calm', parts: say`clients notice nothing: ${spare}` };
  const now = context.latencies(Math.max(context.atUs, context.nowUs - 5 * US_PER_S), context.nowUs);
  const usual = context.latencies(context.baselineFromUs, context.atUs);
  const [took, before] = [meanOf(now), meanOf(usual)];
  const base = { rule: 'none', tone: 'calm' } as const;
  const [slowest, slowestBefore] = [quantile(now, 0.99), quantile(usual, 0.99)];
  const isAsBefore = Math.abs(took - before) < 0.1 * before;
  if (isAsBefore && slowest > 1.3 * slowestBefore)
    return { ...base, parts: say`no request fails, and most responses are as fast as before` };
  if (isAsBefore) return { ...base, parts: say`no request fails, and latency is unchanged` };
  // A few responses may be fast or slow at random.
  const higher =
    took > before && Math.min(now.count, usual.count) >= MIN_RESPONSES && describeHigherLatency(context);
  return { ...base, parts: higher ? say`no request fails, but ${higher}` : say`no request fails` };
}
