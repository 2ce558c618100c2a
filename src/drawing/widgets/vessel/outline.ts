/** Draws the outline of a vessel. */
import type { Box } from '../../geometry';
import { line, type PathSegment, type Mark, type Paint } from '../marks';

export function vesselOutline({ x, y, width, height }: Box, paint: Paint): Mark {
  const [right, bottom, r] = [x + width, y + height, Math.min(12, height / 2, width / 4)];
  const legs: PathSegment[] = [
    [x, y],
    [x, bottom - r],
    [x, bottom - r / 2, x + r / 2, bottom, x + r, bottom],
    [right - r, bottom],
    [right - r / 2, bottom, right, bottom - r / 2, right, bottom - r],
    [right, y],
  ];
  return line(legs, paint);
}
