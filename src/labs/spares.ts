import type { Scenario } from '../scenario/system/types';

/**
 * Adds spares to a group: absent copies of its last member, with the same links, in the row that its last two members
 * form. They come last among nodes and links, because the trace hash reads their indices.
 */
export function withSpares(group: string, ids: readonly string[], scenario: Scenario): Scenario {
  const [before, last] = scenario.nodes.filter((node) => node.group === group).slice(-2);
  const along = (axis: 0 | 1, steps: number): number =>
    last.at[axis] + steps * (last.at[axis] - before.at[axis]);
  const nodes = ids.map((id, i) => ({
    ...last,
    id,
    present: false,
    at: [along(0, i + 1), along(1, i + 1)] as const,
  }));
  const links = ids.flatMap((id) =>
    scenario.links
      .filter(({ between }) => between.includes(last.id))
      .map(({ between: [a, b], ...link }) => ({
        ...link,
        between: a === last.id ? ([id, b] as const) : ([a, id] as const),
      })),
  );
  return { ...scenario, nodes: [...scenario.nodes, ...nodes], links: [...scenario.links, ...links] };
}
