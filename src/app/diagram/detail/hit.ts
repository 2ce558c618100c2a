/** Hit testing on marks, to find the request, the node or the link that the user clicked. */
import type { Box, Point } from '../../../drawing/geometry';
import { centreOf } from '../canvas/place-card';
import type { Cable } from '../../../drawing/diagram/scene';
import { containsPoint, inflateBox } from '../../../drawing/layout/boxes';
import type { Card } from '../../../drawing/layout/types';
import { flattenMarks, type Mark, type Shape, type Text } from '../../../drawing/widgets/marks';
import { boxOf } from '../../../drawing/widgets/text';

/** The space around a node or an arrow that still counts as it. */
const MARGIN = 4;

function boundsOfLegs(legs: Shape['legs']): Box {
  const [xs, ys] = [legs.map((leg) => leg[0]), legs.map((leg) => leg[1])];
  const [x, y] = [Math.min(...xs), Math.min(...ys)];
  return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
}

/** The request that has a shape at this point. @param request that of the enclosing group */
export function requestAt(marks: readonly Mark[], point: Point, request?: number): number | undefined {
  for (const mark of marks) {
    const found =
      mark.is === 'group'
        ? requestAt(mark.marks, { x: point.x - mark.x, y: point.y - mark.y }, mark.request ?? request)
        : mark.is === 'shape' && containsPoint(boundsOfLegs(mark.legs), point)
          ? request
          : undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}

function boundsOf(mark: Shape | Text): Box {
  return mark.is === 'text' ? boxOf(mark) : boundsOfLegs(mark.legs);
}

/**
 * Where a drawing first shows each of these nodes: as a shape that stands for it, or as its name. A name extends to
 * the filled tile that it is written on, unless that has other names too.
 */
export function nodeBoxes(marks: readonly Mark[], ids: readonly string[]): Map<string, Box> {
  const placed = flattenMarks(marks).filter((mark) => mark.is !== 'dots');
  const found = placed.flatMap((one) => {
    const id = one.is === 'text' ? one.text : one.node;
    return id !== undefined && ids.includes(id)
      ? [{ id, box: boundsOf(one), isName: one.is === 'text' }]
      : [];
  });
  if (found.length === 0) return new Map();
  const tiles = placed.filter((mark) => mark.is === 'shape' && mark.isClosed && mark.fill).map(boundsOf);
  const boxes = new Map<string, Box>();
  for (const { id, box, isName } of found) {
    if (boxes.has(id)) continue;
    const tile =
      isName && tiles.findLast((one) => one.width >= box.width && containsPoint(one, centreOf(box)));
    const isOwnTile =
      tile && !found.some((other) => other.id !== id && containsPoint(tile, centreOf(other.box)));
    boxes.set(id, isOwnTile ? tile : inflateBox(box, MARGIN));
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
      ? [{ box: inflateBox(boundsOfLegs(legs), MARGIN), from: cable.a, to: cable.b }]
      : [];
  });
}
