/** Divides lanes into slots: one for each card or group, and an empty one (a dummy node) where links cross a lane. */
import { mean } from '../../kernel/shared/numbers';
import type { Groups } from './groups';
import type { Lanes } from './lanes';
import { cardSize } from './sizes';
import type { LayoutStep } from './steps';
import type { GroupStyle } from './bodies';
import type { DiagramLink, DiagramNode } from './types';

/** A position in a lane: for a card, for a group drawn as one unit, or for links that pass through. */
export interface Slot {
  /** Id of the node or the group. */
  key: string;
  /** How the group is drawn; null for a single card or an empty slot. */
  fold: GroupStyle | null;
  /** Empty for a slot through which links pass. */
  members: readonly DiagramNode[];
  lane: number;
  /** Place in the lane, from 0 to 1. In a drawn system it is the row, so no link passes between the members of a group. */
  order: number;
}

/** All links between two slots, and the slots they touch, lane by lane. */
export interface Route {
  slots: readonly Slot[];
  /** The nodes of each link, that of the first slot first. */
  pairs: readonly (readonly [first: string, last: string])[];
}

/** Nodes of a slot to which a route leads; null when it leads to the whole. */
export function membersAt({ slots, pairs }: Route, end: 'first' | 'last'): readonly string[] | null {
  const slot = end === 'first' ? slots[0] : slots.at(-1);
  if (slot?.fold !== 'ring') return null;
  const ids = new Set(pairs.map(([first, last]) => (end === 'first' ? first : last)));
  return ids.size === slot.members.length ? null : [...ids];
}

export interface Slots {
  lanes: readonly (readonly Slot[])[];
  routes: readonly Route[];
}

/** For each list of routes, the slots that each slot has a direct link to. Large groups have thousands of routes. */
const directLinks = new WeakMap<readonly Route[], ReadonlyMap<Slot, ReadonlySet<Slot>>>();

function indexDirectLinks(routes: readonly Route[]): Map<Slot, Set<Slot>> {
  const index = new Map<Slot, Set<Slot>>();
  for (const { slots } of routes) {
    const [a, b] = slots;
    if (!a || !b || slots.length > 2) continue;
    index.set(a, (index.get(a) ?? new Set<Slot>()).add(b));
    index.set(b, (index.get(b) ?? new Set<Slot>()).add(a));
  }
  directLinks.set(routes, index);
  return index;
}

/** Whether a link joins two slots directly, without crossing another lane. */
export function areLinked(routes: readonly Route[], a: Slot | undefined, b: Slot): boolean {
  const index = directLinks.get(routes) ?? indexDirectLinks(routes);
  return a !== undefined && index.get(a)?.has(b) === true;
}

/** Between the tiles of a row. */
export const TILE_GAP = 6;

/** In a larger ring the links would hide each other, so the group is collapsed to one card. */
const LARGEST_RING = 10;

function groupIntoSlots(
  present: readonly DiagramNode[],
  lanes: Lanes,
  groups: Groups,
  step: Pick<LayoutStep, 'folds'>,
): Slot[] {
  const members = new Map<string, { fold: GroupStyle | null; nodes: DiagramNode[] }>();
  const ringOrSingleCard = (group: string): GroupStyle =>
    present.filter((node) => node.group === group).length > LARGEST_RING ? 'team' : 'ring';
  for (const node of present) {
    const { group = '' } = node;
    const fold = groups.open.has(group)
      ? 'open'
      : (step.folds.get(group) ?? (groups.rings.has(group) ? ringOrSingleCard(group) : null));
    const key = fold ? group : node.id;
    const existing = members.get(key);
    if (existing) existing.nodes.push(node);
    else members.set(key, { fold, nodes: [node] });
  }
  return [...members].map(([key, { fold, nodes }]) => {
    const positions = nodes.flatMap(({ id }) => lanes.positions.get(id) ?? []);
    const counts = new Map<number, number>();
    for (const { lane } of positions) counts.set(lane, (counts.get(lane) ?? 0) + 1);
    const lane = [...counts].sort((a, b) => b[1] - a[1] || a[0] - b[0])[0]?.[0] ?? 0;
    return { key, fold, members: nodes, lane, order: mean(positions.map(({ order }) => order)) };
  });
}

/** Wraps rows that are too long into rows of similar length. An expanded group or card gets its own row. */
function breakRows(rows: readonly Slot[][], width: number): Slot[][] {
  const isExpanded = ({ fold, members }: Slot): boolean =>
    fold === 'open' || members[0]?.opened !== undefined;
  const separated = rows.flatMap((row) => [
    row.filter((slot) => !isExpanded(slot)),
    ...row.filter(isExpanded).map((slot) => [slot]),
  ]);
  return separated.flatMap((row) => {
    if (row.length === 0) return [];
    const lengthOf = ({ members }: Slot): number =>
      members[0] ? cardSize(members[0], 'tile', 0, false).width + TILE_GAP : 0;
    const length = row.reduce((sum, slot) => sum + lengthOf(slot), -TILE_GAP);
    const count = row.some(({ fold }) => fold) ? 1 : Math.ceil(length / width);
    const size = Math.ceil(row.length / Math.max(1, count));
    return Array.from({ length: Math.ceil(row.length / size) }, (_, i) =>
      row.slice(i * size, (i + 1) * size),
    );
  });
}

/** The empty slots that a link uses in the lanes between its ends. Links through the same gap share one slot. */
function emptySlotsBetween(first: Slot, last: Slot, lanes: Slot[][]): Slot[] {
  const emptySlots: Slot[] = [];
  for (let lane = first.lane + 1; lane < last.lane; lane++) {
    const fraction = (lane - first.lane) / (last.lane - first.lane);
    const order = first.order + (last.order - first.order) * fraction;
    const laneSlots = lanes[lane] ?? [];
    const cardsBefore = laneSlots.filter((slot) => slot.members.length > 0 && slot.order <= order).length;
    const key = `passing ${lane} ${cardsBefore}`;
    let emptySlot = laneSlots.find((slot) => slot.key === key);
    if (!emptySlot) {
      emptySlot = { key, fold: null, members: [], lane, order };
      laneSlots.push(emptySlot);
    }
    emptySlots.push(emptySlot);
  }
  return emptySlots;
}

function routesOf(
  links: readonly DiagramLink[],
  slotOf: ReadonlyMap<string, Slot>,
  lanes: Slot[][],
): Route[] {
  const routes = new Map<string, { slots: Slot[]; pairs: [string, string][] }>();
  const placeOf = (slot: Slot): number => lanes[slot.lane]?.indexOf(slot) ?? 0;
  const routedPairs = new Set<string>();
  for (const { from, to } of links) {
    const [a, b] = [slotOf.get(from), slotOf.get(to)];
    if (!a || !b || a === b) continue;
    const isForward = a.lane < b.lane || (a.lane === b.lane && placeOf(a) < placeOf(b));
    const [first, last] = isForward ? [a, b] : [b, a];
    const key = `${first.key}|${last.key}`;
    const route = routes.get(key) ?? {
      slots: [first, ...emptySlotsBetween(first, last, lanes), last],
      pairs: [],
    };
    routes.set(key, route);
    const pair: [string, string] = isForward ? [from, to] : [to, from];
    const pairKey = pair.join('|');
    if (!routedPairs.has(pairKey)) route.pairs.push(pair);
    routedPairs.add(pairKey);
  }
  return [...routes.values()];
}

export function findSlots(
  present: readonly DiagramNode[],
  links: readonly DiagramLink[],
  lanes: Lanes,
  groups: Groups,
  step: Pick<LayoutStep, 'folds' | 'breaksRows'>,
  width: number,
): Slots {
  const slots = groupIntoSlots(present, lanes, groups, step);
  const byOrder = (a: Slot, b: Slot): number => a.order - b.order;
  const laneNumbers = [...new Set(slots.map(({ lane }) => lane))].sort((a, b) => a - b);
  const rows = laneNumbers.map((number) => slots.filter(({ lane }) => lane === number).sort(byOrder));
  const slotsByLane = step.breaksRows ? breakRows(rows, width) : rows;
  for (const [lane, row] of slotsByLane.entries()) {
    for (const [i, slot] of row.entries()) {
      slot.lane = lane;
      slot.order = slot.members[0]?.drawn?.row ?? (i + 0.5) / row.length;
    }
  }
  const slotOf = new Map(slots.flatMap((slot) => slot.members.map(({ id }) => [id, slot] as const)));
  const routes = routesOf(links, slotOf, slotsByLane);
  for (const lane of slotsByLane) lane.sort(byOrder);
  return { lanes: slotsByLane, routes };
}
