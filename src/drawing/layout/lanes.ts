/**
 * Assigns each node to a lane (a layer of the graph layout) and orders it there. The result depends neither on which
 * nodes are present nor on the available space, so no card changes lanes when a node joins or a panel opens.
 */
import { mean, sum } from '../../kernel/shared/numbers';
import type { Groups } from './groups';
import type { DiagramLink, DiagramNode } from './types';

export interface LanePosition {
  lane: number;
  /** The sort key within the lane. */
  order: number;
}

export interface Lanes {
  /** The position of each node, by id. */
  positions: ReadonlyMap<string, LanePosition>;
  /** The lanes were derived from the scenario's y coordinates instead of x. */
  isTransposed: boolean;
}

/** What is assigned to a lane: a node, or a whole ring, which is never split. */
interface Unit {
  key: string;
  group: string;
  isSource: boolean;
  x: number;
  y: number;
}

interface Proposal {
  lanes: ReadonlyMap<Unit, number>;
  /** The coordinate that sorts the units within a lane. */
  order: 'x' | 'y';
}

/** Nodes closer than this to the first node of a lane join that lane. */
const LANE_WIDTH = 100;
/** More cards than this make a lane crowded. */
const MAX_UNCROWDED = 5;
/** More lanes than this make the links short. */
const FEW_LANES = 4;
/** The weight of the other coordinate, which breaks ties from left to right or from top to bottom. */
const TIE_BREAK_WEIGHT = 1e-6;
/** At most this many members of a group count towards crowding, since a group can be collapsed. */
const MAX_COUNTED_MEMBERS = 4;

function unitsOf(nodes: readonly DiagramNode[], rings: ReadonlySet<string>): Map<string, Unit> {
  const members = new Map<string, DiagramNode[]>();
  for (const node of nodes) {
    const key = node.group && rings.has(node.group) ? `ring ${node.group}` : node.id;
    members.set(key, [...(members.get(key) ?? []), node]);
  }
  const units = new Map<string, Unit>();
  for (const [key, unitNodes] of members) {
    const unit: Unit = {
      key,
      group: unitNodes[0]?.group ?? key,
      isSource: unitNodes.every(({ isSource }) => isSource),
      x: mean(unitNodes.map(({ at }) => at[0])),
      y: mean(unitNodes.map(({ at }) => at[1])),
    };
    for (const { id } of unitNodes) units.set(id, unit);
  }
  return units;
}

/** Proposes lanes from the scenario's coordinates along one axis. */
function lanesByPosition(units: readonly Unit[], axis: 'x' | 'y'): Proposal {
  const starts: number[] = [];
  for (const at of units.map((unit) => unit[axis]).sort((a, b) => a - b))
    if (at - (starts.at(-1) ?? -Infinity) >= LANE_WIDTH) starts.push(at);
  const laneOf = (unit: Unit): number => starts.filter((start) => start <= unit[axis]).length - 1;
  const last = starts.length - 1;
  const areSources = (lane: number): boolean =>
    units.filter((unit) => laneOf(unit) === lane).every(({ isSource }) => isSource);
  // A scenario's left-to-right order is deliberate, but its vertical order may be flipped to put the sources first.
  const isBackwards = axis === 'y' && areSources(last) && !areSources(0);
  const lanes = new Map(units.map((unit) => [unit, isBackwards ? last - laneOf(unit) : laneOf(unit)]));
  return { lanes, order: axis === 'x' ? 'y' : 'x' };
}

/**
 * Proposes lanes by longest-path layering: each node comes after its callers, and a node without callers just before
 * its nearest callee. Null when the calls form a cycle.
 */
function lanesByCallDepth(
  units: readonly Unit[],
  edges: readonly (readonly [Unit, Unit])[],
): Proposal | null {
  const lanes = new Map(units.map((unit) => [unit, 0]));
  const laneOf = (unit: Unit): number => lanes.get(unit) ?? 0;
  let isSettled = false;
  for (let iteration = 0; iteration <= units.length && !isSettled; iteration++) {
    isSettled = true;
    for (const [a, b] of edges) {
      if (laneOf(b) > laneOf(a)) continue;
      lanes.set(b, laneOf(a) + 1);
      isSettled = false;
    }
  }
  if (!isSettled) return null;
  const callees = new Set(edges.map(([, b]) => b));
  for (const unit of units) {
    const calleeLanes = edges.filter(([a]) => a === unit).map(([, b]) => laneOf(b));
    if (!callees.has(unit) && calleeLanes.length > 0) lanes.set(unit, Math.min(...calleeLanes) - 1);
  }
  return { lanes, order: 'y' };
}

/** Penalises long links, links within a lane, groups split across lanes, and too many or too full lanes. */
function costOf(
  { lanes, order }: Proposal,
  edges: readonly (readonly [Unit, Unit])[],
  teams: ReadonlySet<string>,
): number {
  const units = [...lanes.keys()];
  const laneOf = (unit: Unit): number => lanes.get(unit) ?? 0;
  const linkCosts = new Map<string, number>();
  for (const [a, b] of edges) {
    const laneDistance = Math.abs(laneOf(a) - laneOf(b));
    const isBetween = (unit: Unit): boolean =>
      laneOf(unit) === laneOf(a) && (unit[order] - a[order]) * (unit[order] - b[order]) < 0;
    // Linked peers in different lanes would look like tiers, one behind the other.
    if (a.group === b.group && teams.has(a.group) && laneDistance > 0) linkCosts.set(a.group, 2);
    linkCosts.set(
      `${a.group} ${b.group} ${laneDistance}`,
      laneDistance > 0 ? laneDistance - 1 : units.some(isBetween) ? 2 : a.isSource || b.isSource ? 1 : 0.5,
    );
  }
  const sizes = [...new Set(lanes.values())].map((lane) => {
    const laneUnits = units.filter((unit) => laneOf(unit) === lane);
    const groups = new Map<string, number>();
    for (const { group } of laneUnits) groups.set(group, (groups.get(group) ?? 0) + 1);
    return [...groups.values()].reduce((sum, size) => sum + Math.min(MAX_COUNTED_MEMBERS, size), 0);
  });
  const splits = [...teams].map(
    (team) => new Set(units.filter(({ group }) => group === team).map(laneOf)).size - 1,
  );
  const crowdingCost =
    Math.max(0, Math.max(...sizes) - MAX_UNCROWDED) + Math.max(0, sizes.length - FEW_LANES);
  return sum([...linkCosts.values()]) + sum(splits) + crowdingCost;
}

/** The lane with the fewest cards, the last one on a tie. Nodes without links go there. */
function emptiestLane(usedLanes: readonly number[]): number {
  const countOf = (lane: number): number => usedLanes.filter((other) => other === lane).length;
  return [...new Set(usedLanes)].sort((a, b) => countOf(a) - countOf(b) || b - a)[0] ?? 0;
}

export function findLanes(
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  groups: Groups,
): Lanes {
  const unitOf = unitsOf(nodes, groups.rings);
  const units = [...new Set(unitOf.values())];
  const seen = new Set<string>();
  const edges: [Unit, Unit][] = [];
  for (const { from, to } of links) {
    const [a, b] = [unitOf.get(from), unitOf.get(to)];
    if (!a || !b || a === b || seen.has(`${b.key}|${a.key}`) || seen.has(`${a.key}|${b.key}`)) continue;
    seen.add(`${a.key}|${b.key}`);
    edges.push([a, b]);
  }
  const linked = units.filter((unit) => edges.some((edge) => edge.includes(unit)));
  const unitsToPlace = linked.length > 0 ? linked : units;
  const proposals = [
    lanesByPosition(unitsToPlace, 'x'),
    lanesByPosition(unitsToPlace, 'y'),
    lanesByCallDepth(unitsToPlace, edges),
  ].filter((proposal) => proposal !== null);
  const costs = proposals.map((proposal) => costOf(proposal, edges, groups.teams));
  const best = proposals[costs.indexOf(Math.min(...costs))];
  const lanes = new Map(best?.lanes);
  for (const unit of units) if (!lanes.has(unit)) lanes.set(unit, emptiestLane([...lanes.values()]));
  const positions = new Map<string, LanePosition>();
  for (const { id, at } of nodes) {
    const unit = unitOf.get(id);
    if (!best || !unit) continue;
    positions.set(id, {
      lane: lanes.get(unit) ?? 0,
      order: best.order === 'x' ? at[0] + at[1] * TIE_BREAK_WEIGHT : at[1] + at[0] * TIE_BREAK_WEIGHT,
    });
  }
  return { positions, isTransposed: best?.order === 'x' };
}

/** The lanes of a drawn system are its positions, whatever its links are. */
export function drawnLanes(nodes: readonly DiagramNode[]): Lanes {
  const positions = nodes.map(({ id, at, drawn }): [string, LanePosition] => [
    id,
    { lane: at[0], order: (drawn?.row ?? 0) + at[1] * TIE_BREAK_WEIGHT },
  ]);
  return { positions: new Map(positions), isTransposed: false };
}

/** @param idsByLane ids of nodes or groups, lane by lane */
export function givenLanes(nodes: readonly DiagramNode[], idsByLane: readonly (readonly string[])[]): Lanes {
  const positions = nodes.map(({ id, group = id, at }): [string, LanePosition] => {
    const lane = Math.max(
      0,
      idsByLane.findIndex((ids) => ids.includes(id) || ids.includes(group)),
    );
    const order = idsByLane[lane] ?? [];
    return [
      id,
      { lane, order: Math.max(order.indexOf(id), order.indexOf(group)) + at[1] * TIE_BREAK_WEIGHT },
    ];
  });
  return { positions: new Map(positions), isTransposed: false };
}
