/**
 * Routes the arrows and places the labels of a failure sketch: around the cards, and with each label on its own arrow
 * only. It scores candidates and takes the cheapest. Pure.
 */
import {
  curvePoint,
  boxesOverlap,
  type Box,
  type Curve,
  type Point,
  type Size,
} from '../../../drawing/geometry';
import { around } from '../../../drawing/widgets/marks';
import { quadraticCurve, middleOf, straight } from '../../../drawing/layout/curves';
import { cheapest, containsBox, inflateBox, containsPoint } from '../../../drawing/layout/boxes';

/** A path, as points a few pixels apart. */
export type Path = readonly Point[];

const SAMPLE_STEP = 4;
const BENDS = [0, 50, -50, 100, -100, 150, -150, 210, -210, 280, -280, 360, -360];
/** Candidate label positions as fractions of a path, from its middle outwards. */
const LABEL_FRACTIONS = Array.from(
  { length: 17 },
  (_, i) => 0.5 + 0.04 * Math.ceil(i / 2) * (i % 2 === 0 ? 1 : -1),
);
/** Two paths closer than this look like one. */
const MIN_PATH_DISTANCE = 14;
/** The number of a path's points that should stay visible beside its label. */
const MIN_VISIBLE_POINTS = 30;
/** The height of a label. */
export const PILL_HEIGHT = 24;

function samplePath(curve: Curve, a: Box, b: Box): Path {
  const { from, controlA, to } = curve;
  const reach = Math.max(
    Math.hypot(to.x - from.x, to.y - from.y),
    3 * Math.hypot(controlA.x - from.x, controlA.y - from.y),
  );
  const count = Math.ceil(reach / SAMPLE_STEP);
  const [start, end] = [inflateBox(a, 1), inflateBox(b, 2)];
  return Array.from({ length: count }, (_, i) => curvePoint(curve, i / count)).filter(
    (point) => !containsPoint(start, point) && !containsPoint(end, point),
  );
}

function arcBetween(a: Box, b: Box, bend: number): Curve {
  const [p, q] = [middleOf(a), middleOf(b)];
  const share = bend / Math.hypot(q.x - p.x, q.y - p.y);
  return quadraticCurve(p, q, {
    x: (p.x + q.x) / 2 - (q.y - p.y) * share,
    y: (p.y + q.y) / 2 + (q.x - p.x) * share,
  });
}

/** A path that ignores obstacles. It bends slightly, so that the two directions lie side by side. */
export const directPath = (a: Box, b: Box): Path => samplePath(arcBetween(a, b, 9), a, b);

/** Tracks the space that labels and paths already occupy, so that later ones avoid them. */
export class SketchRouter {
  private readonly labels: Box[] = [];
  private readonly points: Point[] = [];
  private readonly bounds: Box;
  private readonly cards: readonly Box[];
  private readonly walls: readonly Box[];

  constructor({ width, height }: Size, cards: readonly Box[], walls: readonly Box[]) {
    this.bounds = { x: 0, y: 0, width, height };
    this.cards = cards;
    this.walls = walls;
  }

  reserve(box: Box | undefined, path: Path = []): void {
    if (box) this.labels.push(inflateBox(box, 3));
    this.points.push(...path.filter((_, i) => i % 2 === 0));
  }

  /** The best path between two cards, with its label's box. `endOf` gives the point at which a message stops short. */
  route(a: Box, b: Box, label: Size | null, endOf: (path: Path) => Point | undefined) {
    const others = this.cards.filter((card) => card !== a && card !== b).map((card) => inflateBox(card, 5));
    const unrelatedWalls = this.walls.filter((wall) => !boxesOverlap(wall, a) && !boxesOverlap(wall, b));
    const costAt = (point: Point): number =>
      (!containsPoint(this.bounds, point) || others.some((card) => containsPoint(card, point)) ? 300 : 0) +
      (this.labels.some((one) => containsPoint(one, point)) ? 40 : 0) +
      (unrelatedWalls.some((one) => containsPoint(one, point)) ? 6 : 0) +
      (this.points.some(({ x, y }) => Math.abs(x - point.x) + Math.abs(y - point.y) < MIN_PATH_DISTANCE)
        ? 5
        : 0);
    return cheapest(
      this.candidatePaths(a, b).map((path, i) => {
        const labelSpot = label && this.placeOnPath(path, label, endOf(path));
        const isHeadHidden = path
          .slice(-3)
          .some((point) => this.labels.some((one) => containsPoint(one, point)));
        const cost = path.reduce(
          (sum, point) => sum + costAt(point),
          2 * i + (isHeadHidden ? 600 : 0) + (label ? (labelSpot?.cost ?? 600) : 0),
        );
        return { path, box: labelSpot?.box, cost: path.length < 3 ? Infinity : cost };
      }),
    );
  }

  /** Candidate paths: arcs, paths between the cards' halves, and for a narrow diagram one through its central aisle. */
  private candidatePaths(a: Box, b: Box): Path[] {
    const [p, q] = [middleOf(a), middleOf(b)];
    const shifted = [-0.4, 0.4].flatMap((by) => {
      const [from, to] = [
        { ...a, x: a.x + by * a.width },
        { ...b, x: b.x + by * b.width },
      ];
      return [arcBetween(from, to, 0), arcBetween(from, b, 120), arcBetween(from, b, -120)];
    });
    const [x, turn] = [this.bounds.width / 2, Math.sign(q.y - p.y) * 50];
    const [enters, leaves] = [
      { x, y: p.y + turn },
      { x, y: q.y - turn },
    ];
    const aisle = [
      quadraticCurve(p, enters, { x, y: p.y }),
      straight(enters, leaves),
      quadraticCurve(leaves, q, { x, y: q.y }),
    ];
    return [
      ...[...BENDS.map((bend) => arcBetween(a, b, bend)), ...shifted].map((curve) => samplePath(curve, a, b)),
      ...(Math.abs(q.y - p.y) > 100 ? [aisle.flatMap((curve) => samplePath(curve, a, b))] : []),
    ];
  }

  /** The best box for a label. It leaves the path's ends free, and preferably comes before the point `end`. */
  placeOnPath(path: Path, { width, height }: Size, end?: Point) {
    const endIndex = end ? path.indexOf(end) : path.length;
    // On a short horizontal path the label would hide the whole arrow.
    const hiddenPathCost = (box: Box): number =>
      4 * Math.max(0, MIN_VISIBLE_POINTS - path.filter((point) => !containsPoint(box, point)).length);
    const tips = [end, path.at(-1)].flatMap((point) => (point ? around(point, 22) : []));
    const candidates = LABEL_FRACTIONS.flatMap((share, i) => {
      const at = Math.floor(share * path.length);
      const { x, y } = path[at] ?? { x: NaN, y: NaN };
      return [0, -0.3, 0.3].flatMap((sideShift) =>
        [PILL_HEIGHT / 2, height / 2].map((above, k) => {
          const box = { x: x + (sideShift - 0.5) * width, y: y - above, width, height };
          const hiddenTipCost = tips.some((tip) => boxesOverlap(tip, box)) ? 150 : 0;
          return {
            box,
            cost:
              this.costOf(box) +
              hiddenPathCost(box) +
              hiddenTipCost +
              i +
              20 * k +
              60 * Math.abs(sideShift) +
              (at > endIndex ? 30 : 0),
          };
        }),
      );
    });
    return cheapest(candidates);
  }

  /** Finds and reserves the best free position next to one of these boxes. */
  placeBeside(boxes: readonly Box[], { width, height }: Size): Box | undefined {
    const row = Math.min(height, PILL_HEIGHT + 3);
    const candidates = boxes.flatMap((box) => {
      const [right, bottom, middle] = [box.x + box.width, box.y + box.height, middleOf(box)];
      const ends = [Math.max(0, box.x), Math.min(this.bounds.width, right) - width];
      const outward = middle.x < this.bounds.width / 2 ? ends : ends.toReversed();
      const xs = width > box.width ? [middle.x - width / 2, ...outward] : [...outward, middle.x - width / 2];
      return [
        ...[bottom + 5, box.y - height - 5, middle.y - height / 2].flatMap((y) => xs.map((x) => ({ x, y }))),
        ...[right + 5, box.x - width - 5].map((x) => ({ x, y: middle.y - height / 2 })),
        ...[bottom + row + 10, box.y - height - row - 10].flatMap((y) => xs.map((x) => ({ x, y }))),
      ];
    });
    const best = cheapest(
      candidates.map((at, i) => ({ ...at, width, height, cost: i + this.costOf({ ...at, width, height }) })),
    );
    this.reserve(best);
    return best;
  }

  private costOf(box: Box): number {
    const padded = inflateBox(box, 3);
    if (!containsBox(this.bounds, box) || this.cards.some((card) => boxesOverlap(padded, card)))
      return Infinity;
    if (this.labels.some((one) => boxesOverlap(box, one))) return Infinity;
    const isOnWall = this.walls.some((wall) => boxesOverlap(padded, wall) && !containsBox(wall, padded));
    return (this.points.some((point) => containsPoint(padded, point)) ? 200 : 0) + (isOnWall ? 60 : 0);
  }
}
