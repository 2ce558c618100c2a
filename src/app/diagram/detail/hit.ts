/** Hit testing on marks, to find the request, the node or the link that the user clicked. */
import { USUAL_SIZE, widthOf } from '../../../ui/text-width';
import type { Box, Point } from '../canvas/geometry';
import { centreOf } from '../canvas/place-card';
import type { Cable } from '../canvas/scene';
import type { Card } from '../layout/types';
import { ORIGIN, type Mark, type Shape, type Text } from '../widgets/marks';

/** The space around a node or an arrow that still counts as it. */
const MARGIN = 4;

function boundsOfLegs(legs: Shape['legs']): Box {
  const [xs, ys] = [legs.map((leg) => leg[0]), legs.map((leg) => leg[1])];
  const [x, y] = [Math.min(...xs), Math.min(...ys)];
  return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
}

function boundsOfText(mark: Text): Box {
  const [width, height] = [widthOf(mark.text, mark), mark.size ?? USUAL_SIZE];
  const shift = { start: 0, middle: width / 2, end: width }[mark.align ?? 'start'];
  return { x: mark.x - shift, y: mark.y - height / 2, width, height };
}

function contains({ x, y, width, height }: Box, point: Point): boolean {
  return point.x >= x && point.x <= x + width && point.y >= y && point.y <= y + height;
}

function withMargin({ x, y, width, height }: Box): Box {
  return { x: x - MARGIN, y: y - MARGIN, width: width + 2 * MARGIN, height: height + 2 * MARGIN };
}

/** The request that has a shape at this point. @param request that of the enclosing group */
export function requestAt(marks: readonly Mark[], point: Point, request?: number): number | undefined {
  for (const mark of marks) {
    const found =
      mark.is === 'group'
        ? requestAt(mark.marks, { x: point.x - mark.x, y: point.y - mark.y }, mark.request ?? request)
        : mark.is === 'shape' && contains(boundsOfLegs(mark.legs), point)
          ? request
          : undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}

interface PlacedMark {
  mark: Shape | Text;
  origin: Point;
}

function flatten(marks: readonly Mark[], origin: Point): PlacedMark[] {
  return marks.flatMap((mark) => {
    if (mark.is === 'group') return flatten(mark.marks, { x: origin.x + mark.x, y: origin.y + mark.y });
    return mark.is === 'dots' ? [] : [{ mark, origin }];
  });
}

function boundsOf({ mark, origin }: PlacedMark): Box {
  const box = mark.is === 'text' ? boundsOfText(mark) : boundsOfLegs(mark.legs);
  return { ...box, x: origin.x + box.x, y: origin.y + box.y };
}

/**
 * Where a drawing first shows each of these nodes: as a shape that stands for it, or as its name. A name extends to
 * the filled tile that it is written on, unless that has other names too.
 */
export function nodeBoxes(marks: readonly Mark[], ids: readonly string[]): Map<string, Box> {
  const placed = flatten(marks, ORIGIN);
  const found = placed.flatMap((one) => {
    const id = one.mark.is === 'text' ? one.mark.text : one.mark.node;
    return id !== undefined && ids.includes(id)
      ? [{ id, box: boundsOf(one), isName: one.mark.is === 'text' }]
      : [];
  });
  if (found.length === 0) return new Map();
  const tiles = placed.filter(({ mark }) => mark.is === 'shape' && mark.isClosed && mark.fill).map(boundsOf);
  const boxes = new Map<string, Box>();
  for (const { id, box, isName } of found) {
    if (boxes.has(id)) continue;
    const tile = isName && tiles.findLast((one) => one.width >= box.width && contains(one, centreOf(box)));
    const isOwnTile = tile && !found.some((other) => other.id !== id && contains(tile, centreOf(other.box)));
    boxes.set(id, isOwnTile ? tile : withMargin(box));
  }
  return boxes;
}

/** The box of each arrow, and the ends of its link. An arrow that ends at a group takes a link of any member. */
export function arrowTargets(marks: readonly Mark[], cards: readonly Card[], cables: readonly Cable[]) {
  const nodesOf = (end: string): readonly string[] => cards.find(({ id }) => id === end)?.nodes ?? [end];
  return marks.flatMap((mark) => {
    if (mark.is !== 'group' || !mark.ends) return [];
    const ends = mark.ends.map(nodesOf);
    const cable = cables.find(({ a, b }) => ends.every((end) => end.includes(a) || end.includes(b)));
    const legs = mark.marks.flatMap((one) => (one.is === 'shape' ? one.legs : []));
    return cable && legs.length > 0
      ? [{ box: withMargin(boundsOfLegs(legs)), from: cable.a, to: cable.b }]
      : [];
  });
}
