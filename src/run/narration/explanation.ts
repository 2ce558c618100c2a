/** Asks the kinds of the nodes to explain the impact of an action, through their `explains` hook. */
import { parseLinkTarget } from '../../kernel/input';
import { localTimeUs } from '../../kernel/lifecycle';
import type { SimNode } from '../../kernel/world';
import type { Look } from './look';
import { fill, node, say } from './parts';
import { sourcesOf } from './requests';
import type { NarrationPart } from './narration';

/** The explanation of the first node that has one; else null. */
export function explanation(look: Look): NarrationPart[] | null {
  const { target, action } = look.action.input;
  const ends = parseLinkTarget(target);
  const isGone = look.isVictimGone || action === 'cut';
  const sources = sourcesOf(look);
  for (const one of look.world.nodes) {
    const { id: me, params, present, up } = one;
    if (!present) continue;
    const otherEnd = ends?.from === me ? ends.to : ends?.to === me ? ends.from : '';
    const it = look.victim?.id ?? otherEnd;
    const count = (metric: string): number => Math.round(look.count(`${me}.${metric}`, look.atUs));
    const clockUs = localTimeUs(one, look.nowUs);
    const state = up ? one.state : null;
    const facesClients = sources.some((source) => sendsTo(look, source, one));
    const says = look.kindOf(one).narration?.explains?.({
      me,
      state,
      params,
      it,
      isGone: isGone && it !== '',
      facesClients,
      clockUs,
      count,
    });
    if (says) return stalledCaller(look, one) ?? fill(says, { me, it });
  }
  return null;
}

function sendsTo({ world, session }: Look, from: SimNode, to: SimNode): boolean {
  const link = session.model.linkMatrix[from.index * world.nodes.length + to.index];
  return link >= 0 && world.links[link].sent > 0;
}

/**
 * Overrides a node's explanation when its caller's workers are all blocked: what the node can still do without the
 * fault's target then helps nobody.
 */
function stalledCaller(look: Look, part: SimNode): NarrationPart[] | null {
  const { victim, action, world, session } = look;
  // A killed process rejects calls at once, so it blocks no workers.
  if (!victim || !look.isVictimGone || action.input.action === 'kill' || !sendsTo(look, part, victim))
    return null;
  const isPeer = session.model.nodes[part.index].group === session.model.nodes[victim.index].group;
  const awaited = isPeer ? victim : part;
  const isAwaited = (name: string): boolean =>
    session.model.groups.get(name)?.includes(awaited.index) === true;
  const caller = world.nodes.find((one) => {
    if (!one.present || !one.up || one.kind === part.kind) return false;
    const workers = look.kindOf(one).narration?.stalledBy?.(one.state, one.params) ?? [];
    return (
      workers.length > 0 && 2 * workers.filter((names) => names.some(isAwaited)).length >= workers.length
    );
  });
  if (!caller) return null;
  const behind = isPeer ? [] : say`, which waits for ${node(victim.id)}`;
  return say`${node(caller.id)} has no free worker: they wait for ${node(awaited.id)}${behind}`;
}
