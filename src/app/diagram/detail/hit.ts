/** Hit testing on the marks of an expanded card, to find the request or the member that the user clicked. */
import { USUAL_SIZE, widthOf } from '../../../ui/text-width';
import type { Box, Point } from '../canvas/geometry';
import { ORIGIN, type Mark, type Shape, type Text } from '../widgets/marks';

/** The space around a member that still counts as the member. */
const MEMBER_MARGIN = 4;

function boundsOfShape({ legs }: Shape): Box {
  const [xs, ys] = [legs.map((leg) => leg[0]), legs.map((leg) => leg[1])];
  const [x, y] = [Math.min(...xs), Math.min(...ys)];
  return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
}

function boundsOfText(mark: Text): Box {
  const [width, height] = [widthOf(mark.text, mark), mark.size ?? USUAL_SIZE];
  const shift = { start: 0, middle: width / 2, end: width }[mark.align ?? 'start'];
  return { x: mark.x - shift, y: mark.y - height / 2, width, height };
}

function covers(mark: Mark, point: Point): boolean {
  if (mark.is !== 'shape') return false;
  const { x, y, width, height } = boundsOfShape(mark);
  return point.x >= x && point.x <= x + width && point.y >= y && point.y <= y + height;
}

/** Where a card draws each of these nodes first: as a shape that stands for it, or as its name. */
export function memberBoxes(marks: readonly Mark[], members: readonly string[]): Map<string, Box> {
  const boxes = new Map<string, Box>();
  const add = (id: string | undefined, boundsOf: () => Box, origin: Point): void => {
    if (id === undefined || boxes.has(id) || !members.includes(id)) return;
    const { x, y, width, height } = boundsOf();
    boxes.set(id, {
      x: origin.x + x - MEMBER_MARGIN,
      y: origin.y + y - MEMBER_MARGIN,
      width: width + 2 * MEMBER_MARGIN,
      height: height + 2 * MEMBER_MARGIN,
    });
  };
  const visit = (all: readonly Mark[], origin: Point): void => {
    for (const mark of all) {
      if (mark.is === 'group') visit(mark.marks, { x: origin.x + mark.x, y: origin.y + mark.y });
      else if (mark.is === 'shape') add(mark.node, () => boundsOfShape(mark), origin);
      else if (mark.is === 'text') add(mark.text, () => boundsOfText(mark), origin);
    }
  };
  visit(marks, ORIGIN);
  return boxes;
}

/** The request that has a shape at this point. @param request that of the enclosing group */
export function requestAt(marks: readonly Mark[], point: Point, request?: number): number | undefined {
  for (const mark of marks) {
    const found =
      mark.is === 'group'
        ? requestAt(mark.marks, { x: point.x - mark.x, y: point.y - mark.y }, mark.request ?? request)
        : covers(mark, point)
          ? request
          : undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}
