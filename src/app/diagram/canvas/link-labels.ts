/** The labels of links. They lie over all lines, and keep clear of cards and of each other. */
import type { Pen } from '../../../ui/pen';
import { touch, type Box, type Point } from './geometry';
import type { Palette } from '../../../ui/colours';

export interface Label {
  text: string;
  /** The middle of its link. */
  at: Point;
  /** A fault is always told. A rate is left out where it has no room. */
  isFault: boolean;
  /** A rate of control messages gives way to other rates. */
  isControl: boolean;
  alpha: number;
}

const HEIGHT = 17;
const PADDING = 3;
/** Below the line, or else above it. */
const TOPS = [9, -9 - HEIGHT];
/** All rates ask for this room at least, so that they do not come and go with their digits. */
const USUAL_RATE = '00 msg/s';

export function drawLabels(
  pen: Pen,
  labels: readonly Label[],
  covered: readonly Box[],
  palette: Palette,
): void {
  const taken = [...covered];
  pen.font = `600 12px ${palette.sans}`;
  pen.textAlign = 'center';
  pen.textBaseline = 'middle';
  const least = pen.measureText(USUAL_RATE).width;
  for (const { text, at, isFault, alpha } of labels.toSorted(
    (a, b) => Number(b.isFault) - Number(a.isFault) || Number(a.isControl) - Number(b.isControl),
  )) {
    const width = pen.measureText(text).width;
    const asked = Math.max(width, least);
    const places = TOPS.map((top) => ({ x: at.x - asked / 2, y: at.y + top, width: asked, height: HEIGHT }));
    const place = places.find((one) => !taken.some((other) => touch(one, other))) ?? (isFault && places[0]);
    if (!place) continue;
    taken.push(place);
    pen.globalAlpha = alpha;
    pen.fillStyle = palette.ground;
    pen.fillRect(at.x - width / 2 - PADDING, place.y, width + 2 * PADDING, HEIGHT);
    pen.fillStyle = palette.ink2;
    pen.fillText(text, at.x, place.y + 9);
  }
}
