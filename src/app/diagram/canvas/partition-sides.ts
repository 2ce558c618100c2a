/** Assigns hidden nodes to the sides of a partition that the user drew. A node on neither side would reach both. */
import type { RunDescription } from '../../../protocol/messages';

type Node = Pick<RunDescription['nodes'][number], 'id' | 'group' | 'isSource'>;
type Side = 0 | 1;
type Weights = [number, number];
type Sides = readonly [readonly string[], readonly string[]];

/** @param drawn the visible nodes on each side of the line */
export function assignHiddenNodes(
  drawn: Sides,
  nodes: readonly Node[],
  links: RunDescription['links'],
): Sides {
  const sideOf = new Map<string, Side>();
  for (const side of [0, 1] as const) for (const id of drawn[side]) sideOf.set(id, side);
  const hidden = nodes.filter(({ id }) => !sideOf.has(id));
  const neighbours = new Map(nodes.map(({ id }) => [id, new Set<string>()]));
  for (const { from, to } of links) {
    neighbours.get(from)?.add(to);
    neighbours.get(to)?.add(from);
  }
  const count = (matches: (node: Node) => boolean): Weights => {
    const on = (side: Side): number =>
      nodes.filter((one) => matches(one) && drawn[side].includes(one.id)).length;
    return [on(0), on(1)];
  };
  const servers = count(({ isSource }) => !isSource);
  // A tie goes to the side with more servers.
  const heavier = ([a, b]: Weights): Side => ((b - a || servers[1] - servers[0]) > 0 ? 1 : 0);
  /**
   * The side with most of the node's visible group, else that of the neighbours that depend on it most; null while no
   * neighbour has a side.
   */
  const choose = ({ id, group, isSource }: Node): Side | null => {
    // If all visible servers are on one side, hidden servers join them.
    if (!isSource && servers.includes(0)) return heavier(servers);
    const peers = count((one) => one.group === group);
    if (peers[0] + peers[1] > 0) return heavier(peers);
    const pull: Weights = [0, 0];
    for (const other of neighbours.get(id) ?? []) {
      const side = sideOf.get(other);
      if (side !== undefined) pull[side] += 1 / (neighbours.get(other)?.size ?? 1);
    }
    return pull[0] + pull[1] > 0 ? heavier(pull) : null;
  };
  // Sides propagate from the visible nodes, one hop per round.
  for (let known = 0; known < sideOf.size;) {
    known = sideOf.size;
    const round = hidden.filter(({ id }) => !sideOf.has(id)).map((one) => [one.id, choose(one)] as const);
    for (const [id, side] of round) if (side !== null) sideOf.set(id, side);
  }
  const hiddenOn = (side: Side): string[] =>
    hidden.map(({ id }) => id).filter((id) => sideOf.get(id) === side);
  return [
    [...hiddenOn(0), ...drawn[0]],
    [...hiddenOn(1), ...drawn[1]],
  ];
}
