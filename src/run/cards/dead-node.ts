/** What the card of a dead node says in place of its work: what it was for, and what it has lost. */
import type { SimNode } from '../../kernel/world';
import type { CardDetail } from '../../nodes/display/details/widgets';
import { listed } from '../../nodes/wording/phrases';
import { displayOf } from '../../nodes/display/index';
import type { Session } from '../session';
import { presentNodesNamed } from './obstacles';

const MAX_NAMES = 3;

type Shown = readonly string[] | null | undefined;

/** The drawn groups that have sent requests to these nodes (`from`) or got requests from them (`to`), busiest first. */
function partnersOf(
  { model, sim }: Session,
  nodes: readonly SimNode[],
  end: 'from' | 'to',
  shown: Shown,
): string[] {
  const isOwn = (index: number): boolean => nodes.some((node) => node.index === index);
  const counts = new Map<string, number>();
  for (const link of sim.world.links) {
    if (link.carried === 0 || isOwn(link[end]) || !isOwn(link[end === 'to' ? 'from' : 'to'])) continue;
    const { id, group, kind } = model.nodes[link[end]];
    if (shown && !shown.includes(id) && !shown.includes(group)) continue;
    const own = model.nodes[nodes[0].index];
    const name = group !== own.group ? group : kind === own.kind ? 'its peers' : id;
    counts.set(name, (counts.get(name) ?? 0) + link.carried);
  }
  return [...counts].sort((a, b) => b[1] - a[1]).map(([name]) => name);
}

function clause(verb: string, names: readonly string[]): string[] {
  const shown = names.length > MAX_NAMES ? [...names.slice(0, MAX_NAMES - 1), 'others'] : names;
  return names.length > 0 ? [`${verb} ${listed(shown)}`] : [];
}

/**
 * A crash and a kill leave only a node's durable state [K-L2, K-L12]. Its kind decides what that holds, and may still
 * discard it at the restart, so the sentence does not promise that anything survives.
 */
function lossOf(nodes: readonly SimNode[]): string {
  const hasDurableState = nodes.some(({ state }) => state !== null);
  return hasDurableState ? 'Any unsaved state is lost.' : 'Its in-memory state is lost.';
}

/**
 * @param id a node, or a group whose members are all down
 * @param shown the nodes and groups that have a card; all by default
 */
export function deadNodeNote(session: Session, id: string, shown?: Shown): NonNullable<CardDetail['dead']> {
  const nodes = presentNodesNamed(session, id);
  const { title, glyph, isSource } = displayOf(session.sim.kindOf(nodes[0]));
  const [callers, callees] = [
    partnersOf(session, nodes, 'from', shown),
    partnersOf(session, nodes, 'to', shown),
  ];
  const others = callees.filter((name) => !callers.includes(name));
  const clauses = isSource
    ? clause('sent requests to', callees)
    : [...clause('served', callers), ...clause(glyph === 'queue' ? 'delivered to' : 'called', others)];
  return {
    title,
    glyph,
    purpose: clauses.length > 0 ? `It ${clauses.join(', and ')}.` : '',
    loss: isSource ? 'It sends nothing while it is down.' : lossOf(nodes),
  };
}
