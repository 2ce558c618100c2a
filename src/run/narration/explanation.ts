/** Asks the kinds of the nodes to explain the impact of an action, through their `explains` hook. */
import { parseLinkTarget } from '../../kernel/input';
import { localTimeUs } from '../../kernel/lifecycle';
import type { SimNode } from '../../kernel/world';
import type { NarrationContext } from './context';
import { fillTemplate, node, say } from './parts';
import { sourcesOf } from './requests';
import type { NarrationPart } from './narration';

/** The explanation of the first node that has one; else null. */
export function explainImpact(context: NarrationContext): NarrationPart[] | null {
  const { target, action } = context.action.input;
  const ends = parseLinkTarget(target);
  const isGone = context.isTargetUnavailable || action === 'cut';
  const sources = sourcesOf(context);
  for (const one of context.world.nodes) {
    const { id: me, params, present, up } = one;
    if (!present) continue;
    const otherEnd = ends?.from === me ? ends.to : ends?.to === me ? ends.from : '';
    const it = context.target?.id ?? otherEnd;
    const count = (metric: string): number => Math.round(context.count(`${me}.${metric}`, context.atUs));
    const clockUs = localTimeUs(one, context.nowUs);
    const state = up ? one.state : null;
    const facesClients = sources.some((source) => sendsTo(context, source, one));
    const says = context.kindOf(one).narration?.explains?.({
      me,
      state,
      params,
      it,
      isGone: isGone && it !== '',
      facesClients,
      clockUs,
      count,
    });
    if (says) return describeBlockedCaller(context, one) ?? fillTemplate(says, { me, it });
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
  const { target: victim, action, world, session } = context;
  // A killed process rejects calls at once, so it blocks no workers.
  if (
    !victim ||
    !context.isTargetUnavailable ||
    action.input.action === 'kill' ||
    !sendsTo(context, part, victim)
  )
    return null;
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
