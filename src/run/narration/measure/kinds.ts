/** Asks node kinds for their own sentences. They tell the effect of the newest fault. */
import { parseLinkTarget, parseSides } from '../../../kernel/shared/input';
import { localTimeUs } from '../../../kernel/node/lifecycle';
import { US_PER_S } from '../../../kernel/shared/time';
import type { SimNode } from '../../../kernel/world';
import { displayOf } from '../../../nodes/display/index';
import { signalSourcesOf } from '../../metrics/scope';
import { isRunning, makesUnavailable, nodesIn, type NarrationContext } from '../context';
import type { Fact } from '../facts';
import type { NarrationPart } from '../narration';
import { fillTemplate, say, withLinks } from '../../shared/narration-parts';
import { isCutOff } from '../../why/reach';

/** A system still served requests when a fault hit it, if one succeeded within this time before. */
const SERVING_US = 2 * US_PER_S;
/** Responses that were on their way can arrive for this long after a fault. */
const IN_TRANSIT_US = US_PER_S / 2;

/**
 * Whether the kinds' sentences apply. They assume a system that works but for the newest fault. Beside other faults
 * that holds only if those took whole nodes out, which kinds can see, and the charted requests still succeeded.
 */
function mayAskKinds(context: NarrationContext): boolean {
  const { input, healedUs, alsoOpen } = context.action;
  if (context.isSingleFault) return true;
  if (context.followsRejection || healedUs !== null || !makesUnavailable(input)) return false;
  if (!alsoOpen.every((one) => makesUnavailable(one) || one.action === 'spike')) return false;
  const fromUs = Math.max(input.atUs - SERVING_US, ...alsoOpen.map(({ atUs }) => atUs + IN_TRANSIT_US));
  const { model } = context.session;
  const charted = signalSourcesOf(model, context.charts.scope).nodes.map((index) => model.nodes[index].id);
  return (
    fromUs < input.atUs &&
    charted.some((id) => context.count(`${id}.requests.completed`, fromUs, input.atUs) > 0)
  );
}

/** The target of a fault that keeps it from responding, or did so until it was healed. */
export function victimOf(context: NarrationContext): SimNode | undefined {
  return makesUnavailable(context.action.input) && mayAskKinds(context) ? context.target : undefined;
}

/** The one node that a partition, as the only fault, separates from all others on screen, as an isolation does. */
function loneSide({
  action: { input },
  isSingleFault,
  nodes,
  visibility,
}: NarrationContext): SimNode | undefined {
  if (input.action !== 'partition' || !isSingleFault) return undefined;
  const sides = parseSides(input.target) ?? [];
  const lone = sides.filter(({ length }) => length === 1).flat();
  const isWhole = nodes.every(({ id }) => sides.flat().includes(id) || !visibility.isDrawn(id));
  return isWhole && lone.length === 1 ? nodes.find(({ id }) => id === lone[0]) : undefined;
}

/** The nodes as `gone` leaves them. One that another fault has isolated or paused is as good as down. */
function nodesBeside(context: NarrationContext, gone: SimNode): SimNode[] {
  const unavailable = context.othersUnavailable();
  return context.nodes.map((one) =>
    one !== gone && unavailable.includes(one.id) ? { ...one, up: false } : one,
  );
}

/** The target of the action, if that keeps it from responding now. */
export function goneTarget({ target, action }: NarrationContext): SimNode | undefined {
  return action.healedUs === null && makesUnavailable(action.input) ? target : undefined;
}

/** What followed from one of the kind's own actions. */
export function askCustomAction(context: NarrationContext): Fact | null {
  const { target, action, nodes, isSingleFault } = context;
  if (action.input.action !== 'do' || !target) return null;
  const result = displayOf(context.kindOf(target)).narration?.afterAction?.({
    action: String(action.input.args[0]),
    actor: target,
    nodes,
    isAlone: isSingleFault,
    hasViolation: context.world.invariants.some(({ brokenAtUs }) => brokenAtUs >= action.input.atUs),
    count: (metric) => context.countSinceAction(metric),
  });
  const says = result && context.ifDrawn(withLinks(result.says));
  if (!result || !says) return null;
  return {
    kind: result.tone === 'good' ? 'actionSuccess' : 'actionEffect',
    tone: result.tone,
    says,
    nodes: nodesIn(says),
  };
}

/** The state of the system while the target is unavailable; or how the target has recovered. */
export function askDowntime(context: NarrationContext, kind: 'downtime' | 'comeback'): Fact | null {
  const victim = victimOf(context) ?? loneSide(context);
  const says =
    victim && askKind(context, victim, victim, context.action.healedUs === null ? 'whileGone' : 'whenBack');
  if (!says) return null;
  const metrics =
    kind === 'downtime' ? displayOf(context.kindOf(victim)).narration?.whileGoneTells : undefined;
  return { kind, says, nodes: [victim.id, ...nodesIn(says)], metrics };
}

/** What a restarted or reconnected node still waits for, in the words of the first running node that has any. */
export function askCatchUp(context: NarrationContext): NarrationPart[] | null {
  const { nodes, session, startUs, nowUs } = context;
  const running = nodes.filter(({ up }) => up);
  const faults = session.branch.inputs.filter(
    (one) => !one.muted && one.atUs >= startUs && one.atUs <= nowUs && makesUnavailable(one),
  );
  for (const gone of running.filter(({ id }) => faults.some(({ target }) => target === id))) {
    for (const speaker of running) {
      const words = askKind(context, gone, speaker, 'untilBack');
      if (words) return words;
    }
  }
  return null;
}

/** Why reads stay stale after the faults, if a metric counts those and an invariant has told them already. */
export function askWhyStale(context: NarrationContext, metric: string): NarrationPart[] | null {
  const isTold = context.session.model.invariants.some((one) => one.metric === metric);
  const why = context.nodes
    .flatMap((one) => displayOf(context.kindOf(one)).narration?.whyStale?.(one.params) ?? [])
    .at(0);
  return isTold && why !== undefined ? say`${why}` : null;
}

function askKind(
  context: NarrationContext,
  gone: SimNode,
  speaker: SimNode,
  hook: 'whileGone' | 'whenBack' | 'untilBack',
): NarrationPart[] | null {
  const says = displayOf(context.kindOf(speaker)).narration?.[hook]?.({
    gone,
    nodes: nodesBeside(context, gone),
    count: ({ id }, metric) => context.countSinceAction(`${id}.${metric}`),
  });
  return says ? context.ifDrawn(withLinks(says)) : null;
}

export function hasRunningPeer(context: NarrationContext, victim: SimNode): boolean {
  return nodesBeside(context, victim).some(
    (one) => one !== victim && one.kind === victim.kind && isRunning(one),
  );
}

/** The work that the target or a node that is cut off does not do, when no other node of its kind can do it. */
export function askMissedWork(context: NarrationContext): Fact | null {
  // That stays true whatever else has failed.
  const isMissed = (one: SimNode): boolean =>
    displayOf(context.kindOf(one)).narration?.missed !== undefined && isCutOff(context.world, one);
  const victim = !context.followsRejection && (goneTarget(context) ?? context.nodes.find(isMissed));
  const missed =
    victim && !hasRunningPeer(context, victim) && displayOf(context.kindOf(victim)).narration?.missed;
  const says =
    missed && context.ifDrawn(withLinks(typeof missed === 'string' ? missed : missed(context.nodes)));
  return says ? { kind: 'missedWork', says } : null;
}

/**
 * The words of the first node that has any: how it contributes to the impact, or what a second fault would now
 * destroy, such as writes that only a cache has.
 */
export function askNodes(context: NarrationContext, kind: 'explanation' | 'risk'): Fact | null {
  const { input } = context.action;
  // A node that has joined is not the cause of an impact.
  if (!mayAskKinds(context) || (kind === 'explanation' && ['join', 'add'].includes(input.action)))
    return null;
  const ends = parseLinkTarget(input.target);
  const isGone = makesUnavailable(input) || input.action === 'cut';
  const isolated = context.isolatedIds();
  const others = context.othersUnavailable();
  for (const one of context.nodes.filter(({ id }) => !others.includes(id))) {
    const { id: me, params, up } = one;
    const it = context.target?.id ?? (ends?.from === me ? ends.to : ends?.to === me ? ends.from : '');
    const template = displayOf(context.kindOf(one)).narration?.[kind === 'risk' ? 'atRisk' : 'explains']?.({
      me,
      state: up && !isolated.includes(me) ? one.state : null,
      params,
      it,
      isGone: isGone && it !== '',
      alsoGone: others,
      facesClients: context.sources.some((client) => sendsTo(context, client, one)),
      clockUs: localTimeUs(one, context.nowUs),
      count: (metric) => context.countSinceAction(`${me}.${metric}`),
    });
    const says = template ? context.ifDrawn(fillTemplate(template, { me, it })) : null;
    if (says) return { kind, says, nodes: nodesIn(says) };
  }
  return null;
}

function sendsTo({ world, session }: NarrationContext, from: SimNode, to: SimNode): boolean {
  const link = session.model.linkMatrix[from.index * world.nodes.length + to.index];
  return link >= 0 && world.links[link].sent > 0;
}
