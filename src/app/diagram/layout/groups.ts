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
  const near = new Map(nodes.map(({ id }) => [id, new Set<string>()]));
  for (const { from, to } of links) {
    near.get(from)?.add(to);
    near.get(to)?.add(from);
  }
  return near;
}

export function findGroups(nodes: readonly DiagramNode[], near: Neighbours, open: readonly string[]): Groups {
  const members = new Map<string, string[]>();
  for (const { id, group } of nodes) if (group) members.set(group, [...(members.get(group) ?? []), id]);
  const rings = new Set<string>();
  const sidedRings = new Set<string>();
  const teams = new Set<string>();
  for (const [group, ids] of members) {
    const inside = new Set(ids);
    const outside = (id: string): string =>
      [...(near.get(id) ?? [])]
        .filter((other) => !inside.has(other))
        .sort()
        .join(' ');
    const isRing = ids.every((a) => ids.every((b) => a === b || near.get(a)?.has(b)));
    const isEven = new Set(ids.map(outside)).size === 1;
    if (isRing && ids.length > 2) {
      rings.add(group);
      if (!isEven) sidedRings.add(group);
    } else if (ids.length > 1 && isEven) teams.add(group);
  }
  return { rings, sidedRings, teams, open: new Set(open) };
}
