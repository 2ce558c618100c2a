/** Classifies node groups by how their members are linked, to decide which can be drawn as one unit. */
import type { DiagramLink, DiagramNode } from './types';

export interface Groups {
  /** Fully connected groups of three or more, which are drawn as a ring. */
  rings: ReadonlySet<string>;
  /** Rings whose members have different outside neighbours, so that it matters which side each is on. */
  sidedRings: ReadonlySet<string>;
  /** Groups whose members all have the same outside neighbours, so that one line can represent all their links. */
  teams: ReadonlySet<string>;
  /** Collapsible groups that the user has expanded. */
  open: ReadonlySet<string>;
}

/** Ids of the nodes at the other end of a node's links. */
export type Neighbours = ReadonlyMap<string, ReadonlySet<string>>;

export function neighboursOf(nodes: readonly DiagramNode[], links: readonly DiagramLink[]): Neighbours {
  const neighbours = new Map(nodes.map(({ id }) => [id, new Set<string>()]));
  for (const { from, to } of links) {
    neighbours.get(from)?.add(to);
    neighbours.get(to)?.add(from);
  }
  return neighbours;
}

export function findGroups(
  nodes: readonly DiagramNode[],
  neighbours: Neighbours,
  expanded: readonly string[],
): Groups {
  const members = new Map<string, string[]>();
  for (const { id, group } of nodes) if (group) members.set(group, [...(members.get(group) ?? []), id]);
  const rings = new Set<string>();
  const sidedRings = new Set<string>();
  const teams = new Set<string>();
  for (const [group, ids] of members) {
    const memberIds = new Set(ids);
    const outsideNeighboursKey = (id: string): string =>
      [...(neighbours.get(id) ?? [])]
        .filter((other) => !memberIds.has(other))
        .sort()
        .join(' ');
    const isRing = ids.every((a) => ids.every((b) => a === b || neighbours.get(a)?.has(b)));
    const hasSameNeighbours = new Set(ids.map(outsideNeighboursKey)).size === 1;
    if (isRing && ids.length > 2) {
      rings.add(group);
      if (!hasSameNeighbours) sidedRings.add(group);
    } else if (ids.length > 1 && hasSameNeighbours) teams.add(group);
  }
  return { rings, sidedRings, teams, open: new Set(expanded) };
}
