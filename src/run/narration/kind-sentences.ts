/** Asks node kinds for their own sentences. They tell the effect of the newest fault. */
import { parseLinkTarget } from '../../kernel/shared/input';
import { localTimeUs } from '../../kernel/lifecycle';
import { US_PER_S } from '../../kernel/shared/time';
import type { SimNode } from '../../kernel/world';
import { makesUnavailable, type NarrationContext } from './context';
import { affectedNodes } from './group-faults';
import type { NarrationPart, Statement } from './narration';
import { fillTemplate, node, say, withLinks } from '../shared/narration-parts';
import { isSpike } from './spike';

/** A system still served requests when a fault hit it, if one succeeded within this time before. */
const SERVING_US = 2 * US_PER_S;
/** Responses that were on their way can arrive for this long after a fault. */
const IN_TRANSIT_US = US_PER_S / 2;

/**
 * Whether the kinds' sentences apply. They assume a system that works but for the newest fault. Beside other faults
 * that holds only if those took whole nodes out, which kinds can see, and requests still succeeded.
 */
function mayAskKinds(context: NarrationContext): boolean {
  const { input, healedUs, alsoOpen } = context.action;
  if (context.isSingleFault) return true;
  if (context.followsRejection || healedUs !== null || !makesUnavailable(input)) return false;
  if (!alsoOpen.every((one) => makesUnavailable(one) || one.action === 'spike')) return false;
  const fromUs = Math.max(input.atUs - SERVING_US, ...alsoOpen.map(({ atUs }) => atUs + IN_TRANSIT_US));
  return (
    fromUs < input.atUs &&
    context.nodes.some(
      (one) =>
        context.kindOf(one).isSource === true &&
        context.count(`${one.id}.requests.completed`, fromUs, input.atUs) > 0,
    )
  );
}

/** The target of a fault that keeps it from responding, or did so until it was healed. */
function victimOf(context: NarrationContext): SimNode | undefined {
  return makesUnavailable(context.action.input) && mayAskKinds(context) ? context.target : undefined;
}

/** The nodes as `gone` leaves them. One that another fault has isolated or paused is as good as down. */
function nodesBeside(context: NarrationContext, gone: SimNode): SimNode[] {
  const unavailable = context.othersUnavailable();
  return context.nodes.map((one) =>
    one !== gone && unavailable.includes(one.id) ? { ...one, up: false } : one,
  );
}

export function countSinceAction(context: NarrationContext, metric: string): number {
  const place = context.session.model.catalog.places.get(metric);
  return place?.type === 'counter' ? context.total([place.index], context.action.input.atUs) : 0;
}

/** What followed from one of the kind's own actions. */
export function describeCustomAction(context: NarrationContext): Statement | null {
  const { target, action, nodes, isSingleFault } = context;
  if (action.input.action !== 'do' || !target) return null;
  const result = context.kindOf(target).narration?.afterAction?.({
    action: String(action.input.args[0]),
    actor: target,
    nodes,
    isAlone: isSingleFault,
    hasViolation: context.world.invariants.some(({ brokenAtUs }) => brokenAtUs >= action.input.atUs),
    count: (metric) => countSinceAction(context, metric),
  });
  const parts = result && context.ifDrawn(withLinks(result.says));
  return result && parts ? { rule: 'reaction', tone: result.tone, parts } : null;
}

/** The state of the system while the target is unavailable; after the healing, how the target recovered. */
export function describeDowntime(context: NarrationContext): NarrationPart[] | null {
  const victim = victimOf(context);
  const hook = context.action.healedUs === null ? 'whileGone' : 'whenBack';
  return victim ? askKind(context, victim, victim, hook) : null;
}

/** What a restarted or reconnected node still waits for, in the words of the first running node that has any. */
export function describeCatchUp(context: NarrationContext): NarrationPart[] | null {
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

function askKind(
  context: NarrationContext,
  gone: SimNode,
  speaker: SimNode,
  hook: 'whileGone' | 'whenBack' | 'untilBack',
): NarrationPart[] | null {
  const says = context.kindOf(speaker).narration?.[hook]?.({
    gone,
    nodes: nodesBeside(context, gone),
    count: ({ id }, metric) => countSinceAction(context, `${id}.${metric}`),
  });
  return says ? context.ifDrawn(withLinks(says)) : null;
}

function hasRunningPeer(context: NarrationContext, victim: SimNode): boolean {
  return nodesBeside(context, victim).some(
    (one) => one !== victim && one.kind === victim.kind && one.up && one.pauses === 0,
  );
}

/** The target's work that is not being done, when no other node of its kind can do it. */
export function describeMissedWork(context: NarrationContext): NarrationPart[] | null {
  const { target, action, followsRejection } = context;
  // That stays true whatever else has failed.
  const victim = !followsRejection && action.healedUs === null && makesUnavailable(action.input) && target;
  const says = victim && !hasRunningPeer(context, victim) && context.kindOf(victim).narration?.missed;
  return says ? say`${says}` : null;
}

/** Why a fault has no impact. The caller has measured that it has none. */
export function describeWhyHarmless(context: NarrationContext): string | null {
  const { input, healedUs } = context.action;
  const isUp = ({ id, up }: SimNode): boolean => up && affectedNodes(input).includes(id);
  if (isSpike(input) && healedUs === null && context.nodes.some(isUp))
    return 'the system keeps up with the load';
  const victim = victimOf(context);
  if (!victim) return null;
  const { spare, neededOnly, leads } = context.kindOf(victim).narration ?? {};
  // A leader is no spare.
  if (leads && victim.mode === leads.mode) return null;
  // Beside another fault, "it" would be ambiguous.
  if (neededOnly !== undefined) return context.isSingleFault ? `it is needed only ${neededOnly}` : null;
  return hasRunningPeer(context, victim) ? (spare ?? null) : null;
}

/** `without s3`, when errors have stopped although the target is unavailable. The caller has measured successes. */
export function describeWhyErrorsStopped(context: NarrationContext): NarrationPart[] | null {
  const { target, action } = context;
  if (!target || action.healedUs !== null || !makesUnavailable(action.input)) return null;
  return context.kindOf(target).isSource === true ? null : say`without ${node(target.id)}`;
}

/** How a node contributes to the impact, in the words of the first that has any. It is told only beside an impact. */
export function explainImpact(context: NarrationContext): NarrationPart[] | null {
  // A node that has joined is not the cause of an impact.
  return ['join', 'add'].includes(context.action.input.action) ? null : askNodes(context, 'explains');
}

/** What a second fault would now destroy, such as writes that only a cache has. */
export function describeRisk(context: NarrationContext): NarrationPart[] | null {
  return askNodes(context, 'atRisk');
}

function askNodes(context: NarrationContext, hook: 'explains' | 'atRisk'): NarrationPart[] | null {
  if (!mayAskKinds(context)) return null;
  const { input } = context.action;
  const ends = parseLinkTarget(input.target);
  const isGone = makesUnavailable(input) || input.action === 'cut';
  const clients = context.nodes.filter((one) => context.kindOf(one).isSource === true);
  const isolated = context.isolatedIds();
  const others = context.othersUnavailable();
  for (const one of context.nodes.filter(({ id }) => !others.includes(id))) {
    const { id: me, params, up } = one;
    const it = context.target?.id ?? (ends?.from === me ? ends.to : ends?.to === me ? ends.from : '');
    const says = context.kindOf(one).narration?.[hook]?.({
      me,
      state: up && !isolated.includes(me) ? one.state : null,
      params,
      it,
      isGone: isGone && it !== '',
      alsoGone: others,
      facesClients: clients.some((client) => sendsTo(context, client, one)),
      clockUs: localTimeUs(one, context.nowUs),
      count: (metric) => countSinceAction(context, `${me}.${metric}`),
    });
    if (!says) continue;
    const override = hook === 'explains' ? describeBlockedCaller(context, one) : null;
    const parts = context.ifDrawn(override ?? fillTemplate(says, { me, it }));
    if (parts) return parts;
  }
  return null;
}

function sendsTo({ world, session }: NarrationContext, from: SimNode, to: SimNode): boolean {
  const link = session.model.linkMatrix[from.index * world.nodes.length + to.index];
  return link >= 0 && world.links[link].sent > 0;
}

/**
 * Overrides a node's explanation when its caller's workers are all blocked: what the node can still do without the
 * fault's target then helps nobody.
 */
function describeBlockedCaller(context: NarrationContext, part: SimNode): NarrationPart[] | null {
  const { action, world, session } = context;
  const victim = victimOf(context);
  // A killed process rejects calls at once, so it blocks no workers.
  if (!victim || action.input.action === 'kill' || !sendsTo(context, part, victim)) return null;
  const isPeer = session.model.nodes[part.index].group === session.model.nodes[victim.index].group;
  const awaited = isPeer ? victim : part;
  const isAwaited = (name: string): boolean =>
    session.model.groups.get(name)?.includes(awaited.index) === true;
  const caller = world.nodes.find((one) => {
    if (!one.present || !one.up || one.kind === part.kind) return false;
    const workers = context.kindOf(one).narration?.stalledBy?.(one.state, one.params) ?? [];
    return (
      workers.length > 0 && 2 * workers.filter((names) => names.some(isAwaited)).length >= workers.length
    );
  });
  if (!caller) return null;
  const behind = isPeer ? [] : say`, which waits for ${node(victim.id)}`;
  return say`${node(caller.id)} has no free worker: they wait for ${node(awaited.id)}${behind}`;
}
