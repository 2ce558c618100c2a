/** Collapses groups to one card each. A collapsed group is laid out as one node, so it has every level of detail. */
import type { Diagram, DiagramLink, DiagramNode } from './types';

/** @param layOut lays out the remaining nodes, and keeps the order of the links */
export function placeFolded(
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  folded: readonly string[],
  layOut: (nodes: readonly DiagramNode[], links: readonly DiagramLink[]) => Diagram,
): Diagram {
  const members = new Map(
    folded
      .map((group) => [group, nodes.filter((node) => node.group === group && node.present)] as const)
      .filter(([, present]) => present.length > 1),
  );
  const cardOf = new Map(nodes.map(({ id, group = '' }) => [id, members.has(group) ? group : id]));
  const remaining = nodes.flatMap((node): DiagramNode[] => {
    const { group = '' } = node;
    const present = members.get(group);
    if (!present) return [node];
    return node === present[0] ? [{ ...node, id: group, at: middleOf(present) }] : [];
  });
  const cardLinks = links.map(({ from, to }) => ({
    from: cardOf.get(from) ?? from,
    to: cardOf.get(to) ?? to,
  }));
  const joinsTwoCards = ({ from, to }: DiagramLink): boolean => from !== to;
  const diagram = layOut(remaining, cardLinks.filter(joinsTwoCards));
  let nextPathIndex = 0;
  return {
    ...diagram,
    cards: diagram.cards.map((card) => ({
      ...card,
      nodes: members.get(card.id)?.map(({ id }) => id) ?? card.nodes,
    })),
    ways: cardLinks.map((link) => (joinsTwoCards(link) ? (diagram.ways[nextPathIndex++] ?? null) : null)),
  };
}

function middleOf(nodes: readonly DiagramNode[]): DiagramNode['at'] {
  const mean = (axis: 0 | 1): number => nodes.reduce((sum, { at }) => sum + at[axis], 0) / nodes.length;
  return [mean(0), mean(1)];
}
