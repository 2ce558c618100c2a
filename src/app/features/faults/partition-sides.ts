/** Assigns hidden nodes to the sides of a partition that the user drew. A node on neither side would reach both. */
import type { RunDescription } from '../../../protocol/messages';
import type { Lab } from '../../../scenario/lab/types';

type Node = Pick<RunDescription['nodes'][number], 'id' | 'group' | 'isSource'>;
type Side = 0 | 1;
type Weights = [number, number];
type Sides = readonly [readonly string[], readonly string[]];

/** In systems of the same shape, puts each hidden node on the side of its visible counterpart. */
export function withCounterparts(visible: Sides, stacks: Lab['stacks'] = []): Sides {
  const systems = stacks.map(({ rows }) => rows.flat());
  const drawn = visible.flat();
  const shown = systems.find((ids) => ids.some((id) => drawn.includes(id))) ?? [];
  const extend = (side: readonly string[]): string[] => [
    ...systems.flatMap((ids) => ids.filter((id, i) => !drawn.includes(id) && side.includes(shown[i] ?? ''))),
    ...side,
  ];
  return [extend(visible[0]), extend(visible[1])];
}

/** @param visible the visible nodes on each side of the line */
export function assignHiddenNodes(
  visible: Sides,
  nodes: readonly Node[],
  links: RunDescription['links'],
): Sides {
  const sideOf = new Map<string, Side>();
  for (const side of [0, 1] as const) for (const id of visible[side]) sideOf.set(id, side);
  const hidden = nodes.filter(({ id }) => !sideOf.has(id));
  const neighbours = new Map(nodes.map(({ id }) => [id, new Set<string>()]));
  for (const { from, to } of links) {
    neighbours.get(from)?.add(to);
    neighbours.get(to)?.add(from);
  }
  const count = (matches: (node: Node) => boolean): Weights => {
    const on = (side: Side): number =>
      nodes.filter((one) => matches(one) && visible[side].includes(one.id)).length;
    return [on(0), on(1)];
  };
  const servers = count(({ isSource }) => !isSource);
  // A tie goes to the side with more servers.
  const heavierSide = ([a, b]: Weights): Side => ((b - a || servers[1] - servers[0]) > 0 ? 1 : 0);
  /**
   * The side with most of the node's visible group, else that of the neighbours that depend on it most; null while no
   * neighbour has a side.
   */
  const chooseSide = ({ id, group, isSource }: Node): Side | null => {
    // If all visible servers are on one side, hidden servers join them.
    if (!isSource && servers.includes(0)) return heavierSide(servers);
    const peers = count((one) => one.group === group);
    if (peers[0] + peers[1] > 0) return heavierSide(peers);
    const weights: Weights = [0, 0];
    for (const other of neighbours.get(id) ?? []) {
      const side = sideOf.get(other);
      if (side !== undefined) weights[side] += 1 / (neighbours.get(other)?.size ?? 1);
    }
    return weights[0] + weights[1] > 0 ? heavierSide(weights) : null;
  };
  // Sides propagate from the visible nodes, one hop per round.
  for (let assignedCount = 0; assignedCount < sideOf.size;) {
    assignedCount = sideOf.size;
    const assignments = hidden
      .filter(({ id }) => !sideOf.has(id))
      .map((one) => [one.id, chooseSide(one)] as const);
    for (const [id, side] of assignments) if (side !== null) sideOf.set(id, side);
  }
  const hiddenOn = (side: Side): string[] =>
    hidden.map(({ id }) => id).filter((id) => sideOf.get(id) === side);
  return [
    [...hiddenOn(0), ...visible[0]],
    [...hiddenOn(1), ...visible[1]],
  ];
}
