/** Which nodes the faults have cut off from each other, and from the clients' requests. */
import type { Model } from '../../kernel/model';
import type { LinkRule, SimNode, World } from '../../kernel/world';

function losesAll({ kind, value }: LinkRule): boolean {
  return kind === 'cut' || (kind === 'loss' && value >= 1);
}

/** The indices of the links between two nodes, in both directions. */
export function linksBetween(model: Model, a: SimNode, b: SimNode): number[] {
  const { length } = model.nodes;
  return [a.index * length + b.index, b.index * length + a.index]
    .map((at) => model.linkMatrix[at])
    .filter((link) => link >= 0);
}

/** Whether all messages between two nodes are lost, in either direction. */
export function isCut(model: Model, world: Readonly<World>, a: SimNode, b: SimNode): boolean {
  return linksBetween(model, a, b).some((link) => world.links[link].rules.some(losesAll));
}

/** Whether a node is cut off from all those with which it has exchanged messages. */
export function isCutOff(world: Readonly<World>, { index }: SimNode): boolean {
  const used = world.links.filter(
    ({ from, to, sent }) => sent > 0 && from !== to && [from, to].includes(index),
  );
  return used.length > 0 && used.every(({ rules }) => rules.some(losesAll));
}

/** Whether requests can get to a node: from a client, or from a node that still works on one. */
export function getsRequests(model: Model, world: Readonly<World>, me: SimNode): boolean {
  if (!model.nodes.some(({ kind }) => kind.isSource)) return true;
  const senders = new Set([me.index]);
  for (const index of senders) {
    const { present, up, pauses, calls } = world.nodes[index];
    if (!present || !up || pauses > 0) continue;
    if (model.nodes[index].kind.isSource || calls.some(({ id, request }) => id !== 0 && request !== 0))
      return true;
    // Who has sent to one member of a group may turn to another.
    const { group } = model.nodes[index];
    const used = world.links.filter(({ to, sent }) => sent > 0 && model.nodes[to].group === group);
    for (const { from, to, rules } of world.links)
      if (to === index && !rules.some(losesAll) && used.some((link) => link.from === from)) senders.add(from);
  }
  return false;
}
