/** Places and draws link labels (rates and faults) above all lines, avoiding cards and each other. */
import type { Pen } from '../pens/pen';
import { boxesOverlap, type Box, type Point } from '../geometry';
import type { Palette } from '../pens/colours';

export interface Label {
  text: string;
  /** The middle of its link. */
  at: Point;
  /** The direction of the link there, in radians. */
  heading: number;
  /** It is always shown. Other labels are left out where they have no room. */
  isRequired: boolean;
  /** A rate of control messages gives way to other rates. */
  isControl: boolean;
  alpha: number;
}

const HEIGHT = 17;
const PADDING = 3;
/** The distance from the line. */
const CLEARANCE = 9;
/** Every label reserves at least this text's width, so that it does not flicker as its digits change. */
const MIN_WIDTH_TEXT = '00 msg/s';

/** The candidate positions on both sides of a link, the lower one first. */
function boxesBeside({ at, heading }: Label, width: number): Box[] {
  const down = Math.cos(heading) < 0 ? -1 : 1;
  const [x, y] = [-Math.sin(heading) * down, Math.cos(heading) * down];
  const distance = CLEARANCE + (Math.abs(x) * width + y * HEIGHT) / 2;
  return [distance, -distance].map((by) => ({
    x: at.x + x * by - width / 2,
    y: at.y + y * by - HEIGHT / 2,
    width,
    height: HEIGHT,
  }));
}

export function drawLabels(
  pen: Pen,
  labels: readonly Label[],
  covered: readonly Box[],
  palette: Palette,
): void {
  const occupied = [...covered];
  pen.font = `600 12px ${palette.sans}`;
  pen.textAlign = 'center';
  pen.textBaseline = 'middle';
  const minWidth = pen.measureText(MIN_WIDTH_TEXT).width;
  for (const label of labels.toSorted(
    (a, b) => Number(b.isRequired) - Number(a.isRequired) || Number(a.isControl) - Number(b.isControl),
  )) {
    const { text, isRequired, alpha } = label;
    const width = pen.measureText(text).width;
    const reservedWidth = Math.max(width, minWidth);
    const candidates = boxesBeside(label, reservedWidth);
    const labelBox =
      candidates.find((one) => !occupied.some((other) => boxesOverlap(one, other))) ??
      (isRequired && candidates[0]);
    if (!labelBox) continue;
    occupied.push(labelBox);
    const middle = labelBox.x + reservedWidth / 2;
    pen.globalAlpha = alpha;
    pen.fillStyle = palette.ground;
    pen.fillRect(middle - width / 2 - PADDING, labelBox.y, width + 2 * PADDING, HEIGHT);
    pen.fillStyle = palette.ink2;
    pen.fillText(text, middle, labelBox.y + 9);
  }
}
