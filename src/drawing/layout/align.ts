/** Positions the slots within each lane (a column or row of the layout) so that links are as straight as possible. */
import { sum } from '../../kernel/shared/numbers';
import { membersAt, type Route, type Slot } from './slots';
import { spread } from './spread';
import type { Body } from './bodies';

export interface Lane {
  /** The slots in order. `bodies` has the content of each. */
  slots: readonly Slot[];
  bodies: readonly Body[];
  /** The gaps between neighbouring slots. Like all lengths here, they are measured along the lane. */
  gaps: readonly number[];
  /** The lane runs from the coordinate `low` to `high`. */
  low: number;
  high: number;
  isRow: boolean;
}

const ITERATIONS = 6;

export const lengthsOf = ({ bodies, isRow }: Lane): number[] =>
  bodies.map(({ width, height }) => (isRow ? width : height));

/** The fraction of a lane that is occupied. */
const fullness = (lane: Lane): number => (sum(lengthsOf(lane)) + sum(lane.gaps)) / (lane.high - lane.low);

/** The offset of the mean centre of some of a slot's cards from the slot's own centre. */
function offsetIn({ slots, bodies, isRow }: Lane, slot: Slot, ids: readonly string[]): number {
  const body = bodies[slots.indexOf(slot)];
  const parts = body?.parts.filter(({ id }) => ids.includes(id)) ?? [];
  if (!body || parts.length === 0) return 0;
  const centres = parts.map(({ x, y, width, height }) => (isRow ? x + width / 2 : y + height / 2));
  return sum(centres) / centres.length - (isRow ? body.width : body.height) / 2;
}

/** Moves the slots of a lane as close to their preferred centres as they can get without overlapping. */
export function packLane(lane: Lane, preferred: readonly number[], centres: Map<Slot, number>): void {
  const lengths = lengthsOf(lane);
  const half = (i: number): number => (lengths[i] ?? 0) / 2;
  const minDistances = lane.gaps.map((gap, i) => half(i) + gap + half(i + 1));
  const positions = spread(
    preferred,
    minDistances,
    lane.low + half(0),
    lane.high - half(lane.slots.length - 1),
  );
  for (const [i, slot] of lane.slots.entries()) centres.set(slot, positions[i] ?? 0);
}

/** A linked slot in another lane, and the offset between the two centres at which the link is straight. */
interface Neighbour {
  slot: Slot;
  offset: number;
}

function neighboursOf(lanes: readonly Lane[], routes: readonly Route[]): Map<Slot, Neighbour[]> {
  const neighbours = new Map<Slot, Neighbour[]>();
  const join = (a: Slot, b: Slot, offset: number): void => {
    if (a.lane !== b.lane) neighbours.set(a, [...(neighbours.get(a) ?? []), { slot: b, offset }]);
  };
  for (const route of routes) {
    const { slots } = route;
    const offsetAt = (slot: Slot): number => {
      const members =
        slot === slots[0]
          ? membersAt(route, 'first')
          : slot === slots.at(-1)
            ? membersAt(route, 'last')
            : null;
      const lane = lanes[slot.lane];
      return lane && members ? offsetIn(lane, slot, members) : 0;
    };
    for (const [i, slot] of slots.entries()) {
      const next = slots[i + 1];
      if (!next) continue;
      const offset = offsetAt(next) - offsetAt(slot);
      join(slot, next, offset);
      join(next, slot, -offset);
    }
  }
  return neighbours;
}

/** A card that is alone in its lane moves by less than this to make a link straight. */
const NEARLY_STRAIGHT = 14;

/**
 * The centre of each slot along its lane. The fullest lane is centred in the diagram, and every other slot moves
 * towards the mean position of its neighbours (the barycentre heuristic).
 */
export function alignLanes(
  lanes: readonly Lane[],
  routes: readonly Route[],
  centre: number,
): Map<Slot, number> {
  const neighbours = neighboursOf(lanes, routes);
  const centres = new Map<Slot, number>();
  for (const lane of lanes) {
    const preferred = lane.slots.map(() => centre);
    packLane(lane, preferred, centres);
  }
  const fullest = lanes.reduce(
    (best, lane, i) => (fullness(lane) > fullness(lanes[best] ?? lane) ? i : best),
    0,
  );
  const others = lanes
    .map((lane, i) => ({ lane, far: Math.abs(i - fullest) }))
    .filter(({ far: distance }) => distance > 0)
    .sort((a, b) => a.far - b.far);
  const preferredCentresOf = (slot: Slot): number[] =>
    (neighbours.get(slot) ?? []).map((other) => (centres.get(other.slot) ?? 0) + other.offset);
  for (let iteration = 0; iteration < ITERATIONS; iteration++) {
    for (const { lane } of others) {
      const preferred = lane.slots.map((slot) => {
        const at = preferredCentresOf(slot);
        return at.length > 0 ? sum(at) / at.length : (centres.get(slot) ?? 0);
      });
      packLane(lane, preferred, centres);
    }
  }
  for (const { lane } of others) {
    const [slot] = lane.slots;
    if (!slot || lane.slots.length > 1) continue;
    const currentCentre = centres.get(slot) ?? 0;
    const straight = preferredCentresOf(slot).find((at) => Math.abs(at - currentCentre) < NEARLY_STRAIGHT);
    if (straight !== undefined) packLane(lane, [straight], centres);
  }
  return centres;
}
