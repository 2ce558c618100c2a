/** Builds and transforms the Bézier curves that links are made of. */
import { curvePoint, type Box, type Curve, type Point } from '../geometry';

/** Collision tests sample a curve about this often, in pixels, so that they do not miss the corner of a card. */
const SAMPLE_STEP = 5;
/** A margin around cards that makes up for the sampling. */
const MARGIN = 3;

export const middleOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

export function straight(from: Point, to: Point): Curve {
  const at = (fraction: number): Point => ({
    x: from.x + (to.x - from.x) * fraction,
    y: from.y + (to.y - from.y) * fraction,
  });
  return { from, controlA: at(1 / 3), controlB: at(2 / 3), to };
}

/** An S-curve that leaves and arrives horizontally, as between two columns. */
export function horizontalCurve(from: Point, to: Point): Curve {
  const x = (from.x + to.x) / 2;
  return { from, controlA: { x, y: from.y }, controlB: { x, y: to.y }, to };
}

/** A curve that swings out to the right by `reach` and comes back. */
export function sideArc(from: Point, to: Point, reach: number): Curve {
  const x = Math.max(from.x, to.x) + reach;
  return { from, controlA: { x, y: from.y }, controlB: { x, y: to.y }, to };
}

/** A quadratic curve with the control point `towards`. */
export function quadraticCurve(from: Point, to: Point, towards: Point): Curve {
  const controlPointFor = (end: Point): Point => ({
    x: end.x + ((towards.x - end.x) * 2) / 3,
    y: end.y + ((towards.y - end.y) * 2) / 3,
  });
  return { from, controlA: controlPointFor(from), controlB: controlPointFor(to), to };
}

export const reverseCurves = (curves: readonly Curve[]): Curve[] =>
  curves
    .map(({ from, controlA, controlB, to }) => ({
      from: to,
      controlA: controlB,
      controlB: controlA,
      to: from,
    }))
    .reverse();

/** Swaps x and y, to convert between the column and row layouts. */
export const transposeCurve = ({ from, controlA, controlB, to }: Curve): Curve => {
  const transpose = ({ x, y }: Point): Point => ({ x: y, y: x });
  return {
    from: transpose(from),
    controlA: transpose(controlA),
    controlB: transpose(controlB),
    to: transpose(to),
  };
};

export const transposeBox = ({ x, y, width, height }: Box): Box => ({
  x: y,
  y: x,
  width: height,
  height: width,
});

/** The point at which the line from the middle of a box to a point leaves the box. */
export function borderTowards(box: Box, point: Point): Point {
  const middle = middleOf(box);
  const [dx, dy] = [point.x - middle.x, point.y - middle.y];
  const fraction = Math.min(
    1,
    box.width / 2 / Math.max(1e-9, Math.abs(dx)),
    box.height / 2 / Math.max(1e-9, Math.abs(dy)),
  );
  return { x: middle.x + dx * fraction, y: middle.y + dy * fraction };
}

/** Tells whether a curve passes over none of these boxes. */
export function isClear(curve: Curve, boxes: readonly Box[]): boolean {
  const { from, to } = curve;
  const samples = 1 + Math.ceil((Math.abs(to.x - from.x) + Math.abs(to.y - from.y)) / SAMPLE_STEP);
  for (let i = 0; i <= samples; i++) {
    const { x, y } = curvePoint(curve, i / samples);
    const isOver = (box: Box): boolean =>
      x > box.x - MARGIN &&
      x < box.x + box.width + MARGIN &&
      y > box.y - MARGIN &&
      y < box.y + box.height + MARGIN;
    if (boxes.some(isOver)) return false;
  }
  return true;
}
