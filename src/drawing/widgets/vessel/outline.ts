/** Draws the outline of a vessel, and the dashed placeholder of one whose defence is off. */
import type { Box } from '../../geometry';
import { line, type PathSegment, type Mark, type Paint } from '../marks';
import { wrapText, paragraph } from '../text';

export const DISABLED_PAINT: Paint = { stroke: 'you', thick: 2, dash: [6, 6] };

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

export function disabledVesselMarks(name: string, body: Box): Mark[] {
  const textStyle = { align: 'middle', ink: 'you', size: 15, isBold: true } as const;
  const [words, room] = [`no ${name}`, body.width * 0.88];
  const at = {
    x: body.x + body.width / 2,
    y: body.y + body.height / 2 - 9 * (wrapText(words, room, textStyle).length - 1),
  };
  return [
    vesselOutline(body, DISABLED_PAINT),
    ...paragraph(words, at, room, Math.min(3, Math.floor(body.height / 18)), textStyle),
  ];
}
