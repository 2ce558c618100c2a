/** Gives each arrow a path and a label among cards that stand still. Lines may cross, but nothing else overlaps. */
import type { ChartArrow } from './arrows';
import type { Box } from './geometry';
import { MARK_PX, type LabelForm } from './labels';
import { itemAt } from './item-at';
import { pathsBetween, type Path } from './paths';

export interface LabelledArrow {
  arrow: ChartArrow;
  forms: readonly LabelForm[];
}

export interface AvailableSpace {
  width: number;
  /** `Infinity` for a drawing that may be as tall as it has to be. */
  height: number;
}

export interface PlacedLabel {
  label: Box;
  /** A label that is `across` interrupts its line. */
  align: 'start' | 'end' | 'middle' | 'across';
  form: LabelForm;
}

export interface RoutedArrow extends PlacedLabel {
  arrow: ChartArrow;
  path: Path;
  cost: number;
}

/** What the next arrow has to avoid, and the rows of pixels that are in use. */
interface Canvas {
  space: AvailableSpace;
  cards: readonly Box[];
  labels: Box[];
  segments: Box[];
  /** The simplest paths of the arrows that come later. */
  wanted: readonly Box[];
  top: number;
  bottom: number;
}

const CROSSING_COST = 160;
const COST_PER_PX_OF_HEIGHT = 0.3;
const COST_PER_FORM = 8;
/** A label near another line or label could belong to either. */
const AMBIGUITY_COST = 60;
const IN_THE_WAY_COST = 40;
/** Two lines so near each other read as one arrow with two heads. */
const CROWDING = { px: 10, cost: 90 };
/** A label may interrupt a line that is long enough to show on both sides of it. */
const ACROSS = { slackPx: 40, cost: 40 };
const LINE_DISTANCE_PX = 6;
/** Where a label stands along its segment. */
const LABEL_SHARES = [0.5, 0.25, 0.75, 0, 1];

/** Whether two boxes are nearer than `margin`. Unlike `overlapArea`, it also finds a line that runs through a box. */
function isNear(a: Box, b: Box, margin: number): boolean {
  return (
    a.x < b.x + b.w + margin &&
    b.x < a.x + a.w + margin &&
    a.y < b.y + b.h + margin &&
    b.y < a.y + a.h + margin
  );
}

function isNearAny(box: Box, others: readonly Box[], margin: number): boolean {
  for (const other of others) if (isNear(box, other, margin)) return true;
  return false;
}

/** The cost of the height that the boxes add; infinite when they leave the space. */
function growthCost({ space, top, bottom }: Canvas, boxes: readonly Box[]): number {
  let [from, to] = [top, bottom];
  for (const { x, y, w, h } of boxes) {
    if (x < 0 || x + w > space.width) return Infinity;
    from = Math.min(from, y);
    to = Math.max(to, y + h);
  }
  return to - from > space.height ? Infinity : COST_PER_PX_OF_HEIGHT * (to - from - (bottom - top));
}

function pathCost(canvas: Canvas, { segments, cost }: Path, ends: readonly Box[]): number {
  let total = cost;
  for (const segment of segments) {
    for (const card of canvas.cards)
      if (isNear(segment, card, ends.includes(card) ? -0.5 : LINE_DISTANCE_PX)) return Infinity;
    if (isNearAny(segment, canvas.labels, 2)) return Infinity;
    for (const other of canvas.segments) {
      if (!isNear(segment, other, CROWDING.px)) continue;
      const isParallel = (segment.h === 0) === (other.h === 0);
      const isTouching = isNear(segment, other, LINE_DISTANCE_PX);
      if (isParallel && isTouching) return Infinity;
      total += isParallel ? CROWDING.cost : isTouching ? CROSSING_COST : 0;
    }
  }
  return total;
}

type LabelPlace = Pick<RoutedArrow, 'label' | 'align' | 'cost'>;

/** The places of a label on both sides of a segment. */
function placesBeside(segment: Box, { w, h }: LabelForm, space: AvailableSpace): LabelPlace[] {
  const isLevel = segment.h === 0;
  const slack = isLevel ? segment.w - w - 8 : segment.h - h;
  const places: LabelPlace[] = [];
  const add = (x: number, y: number, align: LabelPlace['align'], cost: number): void => {
    places.push({ label: { x, y, w, h }, align, cost });
  };
  for (const share of slack > 0 ? LABEL_SHARES : [0.5]) {
    const cost = 12 * Math.abs(share - 0.5) + (isLevel ? 0 : 6) + Math.max(0, -slack) / (isLevel ? 3 : 1);
    if (isLevel) {
      const x = segment.x + 4 + slack * share;
      add(x, segment.y - h - 1, 'middle', cost);
      add(x, segment.y + 1, 'middle', cost + 2);
      if (slack > ACROSS.slackPx)
        add(segment.x + 16 + (slack - 24) * share, segment.y - h / 2, 'across', cost + ACROSS.cost);
    } else {
      const y = segment.y + slack * share;
      add(segment.x + 3, y, 'start', cost);
      add(segment.x - w - 3, y, 'end', cost + 1);
      if (space.height === Infinity && slack > ACROSS.slackPx)
        for (const left of [w / 2, 12, w - 12 - MARK_PX])
          add(segment.x - left, segment.y + 16 + (slack - 32) * share, 'across', cost + ACROSS.cost);
    }
  }
  return places;
}

/** The places along a path that neither a card nor the path itself takes. */
function freePlaces({ cards, space }: Canvas, { segments }: Path, form: LabelForm): LabelPlace[] {
  const places: LabelPlace[] = [];
  for (const segment of segments)
    for (const place of placesBeside(segment, form, space)) {
      const { x, w } = place.label;
      if (x < 0 || x + w > space.width || isNearAny(place.label, cards, 1)) continue;
      let touched = 0;
      for (const other of segments) if (isNear(place.label, other, 0)) touched++;
      if (touched <= Number(place.align === 'across')) places.push(place);
    }
  return places;
}

function labelCost(canvas: Canvas, label: Box, path: Path): number {
  if (isNearAny(label, canvas.labels, 1) || isNearAny(label, canvas.segments, 2)) return Infinity;
  const isAmbiguous = isNearAny(label, canvas.segments, 9);
  const isCrowded = isNearAny(label, canvas.labels, 8);
  const isInTheWay = isNearAny(label, canvas.wanted, 2);
  return (
    (isAmbiguous ? AMBIGUITY_COST : 0) +
    (isCrowded ? AMBIGUITY_COST / 3 : 0) +
    (isInTheWay ? IN_THE_WAY_COST : 0) +
    growthCost(canvas, [label, ...path.segments])
  );
}

interface Job extends LabelledArrow {
  ends: readonly Box[];
  paths: readonly Path[];
  /** The free places of each path and form, which stay the same when the routing begins again. */
  places: Map<Path, (LabelPlace[] | undefined)[]>;
}

function routeArrow(canvas: Canvas, { arrow, forms, paths, ends, places }: Job) {
  let best: RoutedArrow | null = null;
  for (const path of paths) {
    if (best && path.cost >= best.cost) break;
    const ofPath = pathCost(canvas, path, ends);
    if (ofPath + growthCost(canvas, path.segments) >= (best?.cost ?? Infinity)) continue;
    const ofForms = places.get(path) ?? [];
    places.set(path, ofForms);
    for (const [index, form] of forms.entries()) {
      const ofForm = ofPath + COST_PER_FORM * index;
      if (best && ofForm >= best.cost) continue;
      for (const { label, align, cost: ofPlace } of (ofForms[index] ??= freePlaces(canvas, path, form))) {
        if (best && ofForm + ofPlace >= best.cost) continue;
        const cost = ofForm + ofPlace + labelCost(canvas, label, path);
        if (cost < (best?.cost ?? Infinity)) best = { arrow, path, form, label, align, cost };
      }
    }
  }
  return best;
}

function canvasWith(
  space: AvailableSpace,
  cards: readonly Box[],
  routed: readonly RoutedArrow[],
  wanted: readonly Box[],
): Canvas {
  const labels = routed.map(({ label }) => label);
  const segments = routed.flatMap(({ path }) => path.segments);
  const all = [...cards, ...labels, ...segments];
  const top = Math.min(...all.map(({ y }) => y));
  return { space, cards, labels, segments, wanted, top, bottom: Math.max(...all.map(({ y, h }) => y + h)) };
}

/**
 * Routes the arrows one by one, the simplest first. Null when one finds no place, or when they cost more than `limit`.
 * @param retries how often the routing begins again, with the arrow first that has found no place
 */
export function routeArrows(
  arrows: readonly LabelledArrow[],
  cards: ReadonlyMap<string, Box>,
  space: AvailableSpace,
  limit: number,
  retries: number,
): { routed: RoutedArrow[]; cost: number } | null {
  const boxes = [...cards.values()];
  const isOneRow = boxes.every(({ y }) => y === boxes[0]?.y);
  const empty = canvasWith(space, boxes, [], []);
  let jobs = arrows
    .map((one): Job & { rank: number } => {
      const { kind, from, to } = one.arrow;
      const ends = [kind === 'anywhere' ? to : from, to].flatMap((id) => cards.get(id) ?? []);
      const [source, target] = [itemAt(ends, 0), itemAt(ends, 1)];
      const paths = pathsBetween(kind, source, target).filter(
        (path) => pathCost(empty, path, ends) < Infinity,
      );
      const rank = (kind === 'bundle' ? 0 : 1_000) + (paths.at(0)?.cost ?? 0) + Number(source.x > target.x);
      return { ...one, ends, paths, rank, places: new Map() };
    })
    .sort((a, b) => a.rank - b.rank);
  const leastCost = jobs.reduce((sum, { paths }) => sum + (paths.at(0)?.cost ?? Infinity), 0);
  if (leastCost >= limit) return null;
  for (let retry = 0; retry <= retries; retry++) {
    const routed: RoutedArrow[] = [];
    let cost = 0;
    for (const job of jobs) {
      const { ends } = job;
      // In a single row, the way back goes around and leaves the straight line to the way there.
      const wanted = jobs
        .slice(routed.length + 1)
        .filter((later) => !isOneRow || later.ends[0] !== ends[1] || later.ends[1] !== ends[0])
        .flatMap((later) => later.paths.at(0)?.segments ?? []);
      const next = routeArrow(canvasWith(space, boxes, routed, wanted), job);
      if (!next) break;
      routed.push(next);
      cost += next.cost;
      if (cost >= limit) return null;
    }
    if (routed.length === jobs.length) return { routed, cost };
    if (routed.length === 0) return null;
    jobs = [itemAt(jobs, routed.length), ...jobs.toSpliced(routed.length, 1)];
  }
  return null;
}
