/** Finds room for the buttons + and − of a group, and their label. Pure. */
import { clamp } from '../../../kernel/shared/numbers';
import { widthOf } from '../../../drawing/text/text-width';
import { cheapest, inflateBox, unionOfBoxes } from '../../../drawing/layout/boxes';
import type { Diagram } from '../../../drawing/layout/types';
import { boxesOverlap, type Box } from '../../../drawing/geometry';
import { coveredArea } from './place-card';
import { boxesAlong } from './tag-place';

export interface ScalableGroup {
  members: readonly string[];
  /** The longest label that it can get, so that the buttons stay under the pointer when the count changes. */
  label: string;
  /** The diagram at each size of the group, the initial size first. */
  layouts: readonly Diagram[];
}

export interface ScalePlace extends Box {
  /** The label is above the buttons, and not between them. */
  isStacked: boolean;
}

/** Sizes that mirror `scale-buttons.module.css`. */
const PX = { button: 26, gap: 4, label: 16 };
/** The room above the tile of a collapsed group for the tag of a fault. */
const TAG_HEIGHT = 12;
/** Costs, relative to one pixel of distance from the group. Those of cards and links are per covered square pixel. */
const COST = { card: 10, link: 0.1, stacked: 12, fromCorner: 0.02 };

function formsOf(label: string): Omit<ScalePlace, 'x' | 'y'>[] {
  const [text, buttons] = [Math.ceil(widthOf(label, { size: 12, isBold: true })), 2 * PX.button + PX.gap];
  return [
    { width: text + buttons + PX.gap, height: PX.button, isStacked: false },
    { width: Math.max(text, buttons), height: PX.label + PX.button, isStacked: true },
  ];
}

export function gapBetween(a: Box, b: Box): number {
  return Math.hypot(
    Math.max(0, a.x - b.x - b.width, b.x - a.x - a.width),
    Math.max(0, a.y - b.y - b.height, b.y - a.y - a.height),
  );
}

/** The positions along one axis at which a length adjoins one of the spans, or lines up with it. */
function positionsAt(spans: readonly (readonly [number, number])[], length: number, room: number): number[] {
  const all = spans.flatMap(([from, to]) => [to + PX.gap, from - PX.gap - length, to - length, from]);
  return [...new Set(all.map((at) => clamp(at, 0, room - length)))];
}

function obstaclesIn({ cards, headings = [] }: Diagram): Box[] {
  const tags = cards.flatMap(({ level, nodes, x, y, width }) =>
    level === 'tile' && nodes.length > 1 ? { x, y: y - TAG_HEIGHT, width, height: TAG_HEIGHT } : [],
  );
  return [...cards, ...tags, ...headings];
}

function isFree(place: Box, obstacles: readonly Box[]): boolean {
  const padded = inflateBox(place, 1);
  return !obstacles.some((one) => boxesOverlap(one, padded));
}

function placeAt(
  diagram: Diagram,
  { members, label }: ScalableGroup,
  taken: readonly Box[],
  height: number,
  otherLayouts: readonly Diagram[] = [],
): ScalePlace | null {
  const own: Box[] = [...diagram.cards, ...diagram.frames].filter(({ nodes }) =>
    nodes.some((id) => members.includes(id)),
  );
  if (own.length === 0) return null;
  const group = own.reduce(unionOfBoxes);
  const obstacles = [...[diagram, ...otherLayouts].flatMap(obstaclesIn), ...taken];
  const links = diagram.lines.flatMap(({ curves }) => curves.flatMap(boxesAlong));
  const edges = [group, ...obstaclesIn(diagram), ...taken, { x: 0, y: 0, width: diagram.width, height }];
  const across = edges.map(({ x, width }) => [x, x + width] as const);
  const down = edges.map((box) => [box.y, box.y + box.height] as const);
  const places = formsOf(label).flatMap((form) =>
    positionsAt(down, form.height, height).flatMap((y) =>
      positionsAt(across, form.width, diagram.width).map((x): ScalePlace => ({ ...form, x, y })),
    ),
  );
  const free = places.filter((place) => isFree(place, obstacles));
  const costOf = (place: ScalePlace): number =>
    gapBetween(place, group) +
    COST.card * coveredArea(place, obstacles) +
    COST.link * coveredArea(place, links) +
    (place.isStacked ? COST.stacked : 0) +
    COST.fromCorner *
      Math.hypot(group.x + group.width - place.x - place.width, group.y + group.height - place.y);
  const costs = (free.length > 0 ? free : places).map((place) => ({ place, cost: costOf(place) }));
  return cheapest(costs)?.place ?? null;
}

/**
 * For each group the nearest place that covers no card, and if possible no link.
 * A place that is free at every size of the group comes first, so that the buttons stay under the pointer.
 * @param canGrow whether the canvas takes its height from its content, so that there is room below the diagram
 * @returns null for a group of which no member is drawn
 */
export function placeScaleButtons(
  diagram: Diagram,
  groups: readonly ScalableGroup[],
  canGrow: boolean,
): (ScalePlace | null)[] {
  const taken: Box[] = [];
  const height = diagram.height + (canGrow ? groups.length * (PX.button + PX.gap) : 0);
  return groups.map((group) => {
    const [initial = diagram, ...others] = group.layouts;
    const lowest = Math.min(initial.height, ...others.map((one) => one.height));
    const fixed = placeAt(initial, group, taken, lowest, others);
    const place =
      fixed && isFree(fixed, [...obstaclesIn(diagram), ...taken])
        ? fixed
        : placeAt(diagram, group, taken, height);
    if (place) taken.push(place);
    return place;
  });
}
