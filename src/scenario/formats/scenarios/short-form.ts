/**
 * The short form of a scenario: one entry for the equal members of a group, and one link for all pairs of two groups.
 * This file expands it, and `shorten.ts` writes it. Neither needs the node kinds.
 */
import type { Scenario, ScenarioLink, ScenarioNode } from '../../system/types';

export interface ShortNode extends Omit<ScenarioNode, 'zone'> {
  count?: number;
  firstNumber?: number;
  atStep?: ScenarioNode['at'];
  zone?: string | readonly string[];
}

/** The ends of its links can be groups, and the second end can be several names. */
export interface ShortScenario extends Omit<Scenario, 'nodes'> {
  nodes: readonly ShortNode[];
}

export type Pair = ScenarioLink['between'];

export const DEFAULT_AT_STEP = [0, 1] as const;

export const memberId = (id: string, number: number): string => `${id.replace(/\d$/, '$&-')}${number}`;

/** The nodes that an entry stands for. They go to its zones in turn. */
export function expandNode(entry: ShortNode): ScenarioNode[] {
  const { count, firstNumber = 1, atStep = DEFAULT_AT_STEP, zone, ...node } = entry;
  const zoneOf = (index: number) =>
    zone === undefined ? {} : { zone: typeof zone === 'string' ? zone : zone[index % zone.length] };
  if (count === undefined) return [{ ...node, ...zoneOf(0) }];
  return Array.from({ length: count }, (_, i) => ({
    ...node,
    id: memberId(node.id, firstNumber + i),
    group: node.group ?? node.id,
    at: [node.at[0] + i * atStep[0], node.at[1] + i * atStep[1]],
    ...zoneOf(i),
  }));
}

export type Members = ReadonlyMap<string, readonly string[]>;

/** The ids behind the name of each node and group, in the order of the scenario. */
export function membersByName(nodes: readonly ScenarioNode[]): Members {
  const members = new Map<string, string[]>();
  for (const { id, group = id } of nodes) {
    const known = members.get(group) ?? [];
    if (!known.includes(id)) members.set(group, [...known, id]);
  }
  for (const { id } of nodes) members.set(id, [id]);
  return members;
}

/** The pairs of nodes that a link stands for. An unknown name stands for itself. */
export function* pairsOf(
  { between: [from, to], oneWay }: Pick<ScenarioLink, 'between' | 'oneWay'>,
  members: Members,
): Generator<Pair> {
  const names = to.split(' ');
  for (const [i, a] of (members.get(from) ?? [from]).entries()) {
    for (const name of names) {
      const others = members.get(name) ?? [name];
      // Within a group, a link in both directions joins each two members once.
      const first = name === from && oneWay !== true ? i : 0;
      for (const b of others.slice(first)) if (a !== b || (name === from && a === from)) yield [a, b];
    }
  }
}
