/**
 * Chooses a candidate for each arrow so that labels, cards and arrows do not overlap. It is a deterministic local
 * search: each arrow in turn takes its cheapest candidate given the others, until none changes.
 */
import { candidatesOf, OVERLAP_COST, GAP_PX, type Candidate, type DrawingArea } from './candidates';
import { centreOf, crossingsOf, distance, pointsInside, overlapArea, type Route } from './geometry';
import type { LabelForm } from './labels';
import type { ChartArrow } from './arrows';

/** One candidate for each arrow, in any order. */
interface Choice {
  candidates: readonly Candidate[];
  /** The mean cost per arrow. If the sum is at least `OVERLAP_COST`, something overlaps. */
  cost: number;
}

/** The maximum number of rounds. Usually there are far fewer. */
const MAX_ROUNDS = 12;
/** With a cost per arrow up to this, the second order is not tried. */
const GOOD_ENOUGH_COST = 4;

/**
 * Chooses a candidate for each arrow. The arrow that is placed first gets the best position, so two orders are tried:
 * short arrows first, because they have the fewest possibilities, and the order of the machine's definition.
 */
export function placeArrows(
  arrows: readonly ChartArrow[],
  forms: readonly (readonly LabelForm[])[],
  area: DrawingArea,
): Choice {
  const options = arrows.map((arrow, i) => {
    const paired = arrows.some(({ from, to }) => from === arrow.to && to === arrow.from && from !== to);
    return candidatesOf(arrow, forms[i] ?? [], area, paired);
  });
  const cache: RouteCostCache = new Map();
  const lengths = arrows.map((arrow) => lengthOf(arrow, area));
  const shortFirst = options.toSorted(
    (a, b) => (lengths[options.indexOf(a)] ?? 0) - (lengths[options.indexOf(b)] ?? 0),
  );
  const first = placeInOrder(shortFirst, cache);
  if (first.cost <= GOOD_ENOUGH_COST) return first;
  const second = placeInOrder(options, cache);
  return second.cost < first.cost ? second : first;
}

/** The length of an arrow. Arrows at a single card count as the longest. */
function lengthOf({ kind, from, to }: ChartArrow, { cards }: DrawingArea): number {
  const [a, b] = [cards.get(from), cards.get(to)];
  return kind === 'bundle' && a && b ? distance(centreOf(a), centreOf(b)) : Infinity;
}

type Options = readonly (readonly Candidate[])[];

function placeInOrder(options: Options, cache: RouteCostCache): Choice {
  let chosen: Candidate[] = [];
  for (const candidates of options) {
    const best = bestOf(candidates, chosen, cache);
    if (best) chosen = [...chosen, best.candidate];
  }
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const before = chosen;
    for (const [i, candidates] of options.entries()) {
      const best = bestOf(candidates, chosen.toSpliced(i, 1), cache, chosen[i]);
      if (best) chosen = chosen.with(i, best.candidate);
    }
    if (chosen.every((candidate, i) => candidate === before[i])) {
      const untangled = untangle(options, chosen, cache);
      if (!untangled) break;
      chosen = untangled;
    }
  }
  return { candidates: chosen, cost: costOf(chosen, cache) / Math.max(1, options.length) };
}

/** How many of an arrow's cheapest candidates `untangle` tries. */
const MAX_UNTANGLE_CANDIDATES = 60;

/**
 * Tries to escape a local minimum: moves an arrow to a position that only one other arrow blocks, and then moves that
 * one too.
 * @returns a better choice, or null
 */
function untangle(options: Options, chosen: readonly Candidate[], cache: RouteCostCache): Candidate[] | null {
  for (const [i, current] of chosen.entries()) {
    if (current.cost < OVERLAP_COST && blockersOf(current, chosen, i).length === 0) continue;
    let lowestCost = costOf(chosen, cache) - 1e-6;
    let found: Candidate[] | null = null;
    for (const candidate of options[i]?.slice(0, MAX_UNTANGLE_CANDIDATES) ?? []) {
      const [blocker, ...more] = blockersOf(candidate, chosen, i);
      if (candidate.cost >= OVERLAP_COST || blocker === undefined || more.length > 0) continue;
      const moved = chosen.with(i, candidate);
      const blockerMove = bestOf(options[blocker] ?? [], moved.toSpliced(blocker, 1), cache);
      if (!blockerMove) continue;
      const next = moved.with(blocker, blockerMove.candidate);
      const cost = costOf(next, cache);
      if (cost < lowestCost) [lowestCost, found] = [cost, next];
    }
    if (found) return found;
  }
  return null;
}

/** The indices of the arrows whose labels would overlap this candidate's label. */
function blockersOf({ label }: Candidate, chosen: readonly Candidate[], own: number): number[] {
  return chosen.flatMap((other, k) => (k !== own && overlapArea(label, other.label, GAP_PX) > 0 ? [k] : []));
}

/**
 * The cheapest candidate, given the other arrows. Candidates are sorted by their own cost, so the search can stop
 * early.
 * @param current the current candidate, which the result must improve on
 */
function bestOf(
  candidates: readonly Candidate[],
  others: readonly Candidate[],
  cache: RouteCostCache,
  current?: Candidate,
): { candidate: Candidate; cost: number } | undefined {
  let best = current;
  let bestCost = current ? costWithOthers(current, others, cache) : Infinity;
  for (const candidate of candidates) {
    if (candidate.cost >= bestCost) break;
    const cost = costWithOthers(candidate, others, cache, bestCost);
    if (cost < bestCost) [best, bestCost] = [candidate, cost];
  }
  return best && { candidate: best, cost: bestCost };
}

/** The cost of a candidate beside the others. The calculation stops when the cost is above a limit. */
function costWithOthers(
  candidate: Candidate,
  others: readonly Candidate[],
  cache: RouteCostCache,
  limit = Infinity,
): number {
  let { cost } = candidate;
  for (const other of others) {
    if (cost >= limit) break;
    cost += pairCost(candidate, other, cache);
  }
  return cost;
}

/** The total cost of a choice. */
function costOf(chosen: readonly Candidate[], cache: RouteCostCache): number {
  return chosen.reduce((sum, candidate, i) => sum + costWithOthers(candidate, chosen.slice(0, i), cache), 0);
}

const COST = { labelNearRoute: 36, crossing: 16, endsNear: 1.5, endsNearPx: 12, nearPx: 4 } as const;

function pairCost(a: Candidate, b: Candidate, cache: RouteCostCache): number {
  const near = pointsInside(a.route, b.label, COST.nearPx) + pointsInside(b.route, a.label, COST.nearPx);
  const shared = overlapArea(a.label, b.label, GAP_PX);
  return (
    routePairCost(a.route, b.route, cache) +
    COST.labelNearRoute * near +
    (shared > 0 ? OVERLAP_COST + shared : 0)
  );
}

/** Caches the cost of each pair of routes, which the search needs many times. */
type RouteCostCache = Map<Route, Map<Route, number>>;

function routePairCost(a: Route, b: Route, cache: RouteCostCache): number {
  const known = cache.get(a)?.get(b);
  if (known !== undefined) return known;
  let cost = COST.crossing * crossingsOf(a, b);
  for (const end of [a.points[0], a.tip]) {
    for (const other of [b.points[0], b.tip]) {
      const near = end && other ? COST.endsNearPx - distance(end, other) : 0;
      if (near > 0) cost += near * COST.endsNear;
    }
  }
  const ofA = cache.get(a) ?? new Map<Route, number>();
  cache.set(a, ofA.set(b, cost));
  return cost;
}
