/** Generates the candidate routes and label positions for each arrow. Each has a cost that penalises poor placement. */
import {
  boxAround,
  curveBetween,
  loopAt,
  pointsInside,
  overlapArea,
  stubAt,
  type Box,
  type Point,
  type Route,
  type Side,
} from './geometry';
import type { LabelForm } from './labels';
import type { ChartArrow } from './arrows';

/** One way to draw an arrow and its label. */
export interface Candidate {
  arrow: ChartArrow;
  route: Route;
  form: LabelForm;
  label: Box;
  /** The side of the label that is nearer to the arrow. The rows of the label are aligned to it. */
  align: 'start' | 'end';
  /** The cost of this candidate alone, ignoring the other arrows. */
  cost: number;
}

/** The drawing area and its state cards, which stay fixed while arrows are placed. */
export interface DrawingArea {
  width: number;
  height: number;
  cards: ReadonlyMap<string, Box>;
  /** Other areas that nothing may cover. */
  obstacles: readonly Box[];
}

/** The cost of a forbidden overlap. */
export const OVERLAP_COST = 10_000;
/** The minimum distance of a label from cards and other labels. */
export const GAP_PX = 3;

const COST = {
  stacked: 2,
  throughCard: 900,
  overOwnRoute: 7,
  overMiddle: 5,
  awayFromMiddle: 14,
  bowPx: 0.2,
  bowSquared: 0.004,
  wrongSide: 8,
} as const;

/** How far to bend a curve, in pixels: with an arrow in the opposite direction, and without one. */
const PAIRED_BOWS = [10, 0, 24, 44, 72, 108] as const;
const SINGLE_BOWS = [0, 20, -20, 46, -46, 84, -84] as const;
const SHIFT_PX = 8;
const SIDES: readonly Side[] = ['top', 'right', 'bottom', 'left'];

/**
 * All candidates for an arrow, cheapest first.
 * @param paired another arrow runs in the opposite direction between the same states
 */
export function candidatesOf(
  arrow: ChartArrow,
  forms: readonly LabelForm[],
  area: DrawingArea,
  paired: boolean,
): Candidate[] {
  const candidates = routesOf(arrow, area, paired).flatMap(({ route, cost: routeCost }) =>
    forms.flatMap((form, rank) =>
      labelPositions(arrow, route, form).map(({ label, align, cost: positionCost }): Candidate => {
        const cost = routeCost + positionCost + rank * COST.stacked + labelCost(label, route, area);
        return { arrow, route, form, label, align, cost };
      }),
    ),
  );
  return candidates.sort((a, b) => a.cost - b.cost);
}

interface ScoredRoute {
  route: Route;
  cost: number;
}

function routesOf(arrow: ChartArrow, area: DrawingArea, paired: boolean): ScoredRoute[] {
  const to = area.cards.get(arrow.to);
  const from = area.cards.get(arrow.from);
  if (!to) return [];
  if (arrow.kind === 'bundle') {
    if (!from) return [];
    const bows = paired ? PAIRED_BOWS : SINGLE_BOWS;
    return bows.map((bow) => {
      const route = curveBetween(from, to, paired ? SHIFT_PX : 0, bow);
      return { route, cost: bowCost(bow) + routeCost(route, arrow, area) };
    });
  }
  const shape = arrow.kind === 'loop' ? loopAt : stubAt;
  return SIDES.flatMap((side) =>
    [0, -0.8, 0.8].map((offset) => {
      const route = shape(to, side, offset);
      return { route, cost: 4 * Math.abs(offset) + sideCost(arrow, side) + routeCost(route, arrow, area) };
    }),
  );
}

/** The cost of bowing a curve by this many pixels. A straight line is free, and the cost grows quadratically. */
function bowCost(bow: number): number {
  return COST.bowPx * Math.abs(bow) + COST.bowSquared * bow * bow;
}

/** The cost of a side. Loops are best above or below a card, and arrows from anywhere are best above it. */
function sideCost({ kind }: ChartArrow, side: Side): number {
  if (kind === 'anywhere') return side === 'top' ? 0 : COST.wrongSide;
  return side === 'top' || side === 'bottom' ? 0 : COST.wrongSide;
}

/** The cost of a route that crosses a card, an obstacle or the edge of the drawing. */
function routeCost(route: Route, { from, to }: ChartArrow, area: DrawingArea): number {
  let cost = OVERLAP_COST * overflowOf(route.bounds, area);
  for (const [id, card] of area.cards) {
    if (id !== from && id !== to) cost += COST.throughCard * pointsInside(route, card, 6);
  }
  for (const box of area.obstacles) cost += COST.throughCard * pointsInside(route, box);
  return cost;
}

interface ScoredLabel {
  label: Box;
  align: Candidate['align'];
  cost: number;
}

/** The possible places of a label: beside or over a curve between two cards, or around an arrow at a single card. */
function labelPositions({ kind }: ChartArrow, route: Route, { w, h }: LabelForm): ScoredLabel[] {
  return kind === 'bundle' ? positionsAlong(route, w, h) : positionsAround(route, w, h);
}

function positionsAlong({ points }: Route, w: number, h: number): ScoredLabel[] {
  const positions: ScoredLabel[] = [];
  for (const t of [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8]) {
    const i = Math.min(points.length - 2, Math.max(1, Math.round(t * (points.length - 1))));
    const [before, here, after] = [points[i - 1], points[i], points[i + 1]];
    if (!before || !here || !after) continue;
    const length = Math.hypot(after.x - before.x, after.y - before.y) || 1;
    const normal = { x: -(after.y - before.y) / length, y: (after.x - before.x) / length };
    const clearance = 4 + (Math.abs(normal.x) * w + Math.abs(normal.y) * h) / 2;
    const offCentreCost = COST.awayFromMiddle * Math.abs(t - 0.5);
    for (const direction of [1, -1, 0]) {
      const centre = {
        x: here.x + normal.x * clearance * direction,
        y: here.y + normal.y * clearance * direction,
      };
      positions.push({
        label: boxAround(centre, w, h),
        align: centre.x < here.x - w / 4 ? 'end' : 'start',
        cost: offCentreCost + (direction === 0 ? COST.overMiddle : 0),
      });
    }
  }
  return positions;
}

function positionsAround({ bounds }: Route, w: number, h: number): ScoredLabel[] {
  const { x, y } = bounds;
  const [right, bottom] = [x + bounds.w, y + bounds.h];
  const [middleX, middleY] = [x + bounds.w / 2, y + bounds.h / 2];
  const gap = 4;
  const centres: readonly Point[] = [
    { x: right + gap + w / 2, y: middleY },
    { x: x - gap - w / 2, y: middleY },
    { x: middleX, y: y - gap - h / 2 },
    { x: middleX, y: bottom + gap + h / 2 },
    { x: right + gap + w / 2, y: y + h / 2 },
    { x: x - gap - w / 2, y: y + h / 2 },
    { x: right + gap + w / 2, y: bottom - h / 2 },
    { x: x - gap - w / 2, y: bottom - h / 2 },
    { x: x + w / 2, y: y - gap - h / 2 },
    { x: right - w / 2, y: y - gap - h / 2 },
    { x: x + w / 2, y: bottom + gap + h / 2 },
    { x: right - w / 2, y: bottom + gap + h / 2 },
  ];
  return centres.map((centre, rank) => ({
    label: boxAround(centre, w, h),
    align: centre.x < x ? 'end' : 'start',
    cost: rank < 4 ? 0 : 2,
  }));
}

/** The cost of a label that covers a card, an obstacle, the edge of the drawing, or its own arrow. */
function labelCost(label: Box, route: Route, area: DrawingArea): number {
  let cost = OVERLAP_COST * overflowOf(label, area) + COST.overOwnRoute * pointsInside(route, label);
  for (const card of area.cards.values()) if (overlapArea(label, card, GAP_PX) > 0) cost += OVERLAP_COST;
  for (const box of area.obstacles) if (overlapArea(label, box, GAP_PX) > 0) cost += OVERLAP_COST;
  return cost;
}

/** The amount by which a box lies outside the drawing: 0 inside, and from 1 upwards otherwise. */
function overflowOf({ x, y, w, h }: Box, area: DrawingArea): number {
  const beyond =
    Math.max(0, -x) + Math.max(0, -y) + Math.max(0, x + w - area.width) + Math.max(0, y + h - area.height);
  return beyond > 0 ? 1 + beyond / 100 : 0;
}
