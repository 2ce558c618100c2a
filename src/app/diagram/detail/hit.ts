/** Hit testing on the marks of an expanded card, to find the request that the user clicked. */
import type { Point } from '../canvas/geometry';
import type { Mark } from '../widgets/marks';

function covers(mark: Mark, { x, y }: Point): boolean {
  if (mark.is !== 'shape') return false;
  const [xs, ys] = [mark.legs.map((leg) => leg[0]), mark.legs.map((leg) => leg[1])];
  return x >= Math.min(...xs) && x <= Math.max(...xs) && y >= Math.min(...ys) && y <= Math.max(...ys);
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
