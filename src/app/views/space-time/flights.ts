/** Draws messages (*flights*) in the sequence diagram as slanted arrows, in the styles of the node diagram. */
import { MESSAGE_STYLE } from '../../../protocol/messages';
import { FATE, type SpaceTimeData } from '../../../protocol/space-time';
import type { Palette } from '../../../drawing/pens/colours';
import type { Pen } from '../../../drawing/pens/pen';
import { clipLine, timeToY, type Viewport } from './geometry';
import { flightAt } from './rows';

/** The coordinates of a message's line: x and y of its start, then x and y of its end. */
export type Segment = [number, number, number, number];

/**
 * The line of a message; null when it is not visible. The line of a lost message ends before the lifeline of its
 * receiver, and that of a message in flight ends at the current time.
 */
export function segmentOf(
  viewport: Viewport,
  data: SpaceTimeData,
  row: number,
  nowUs: number,
): Segment | null {
  const x0 = viewport.xs[flightAt(data, row, 'from')] ?? NaN;
  const x1 = viewport.xs[flightAt(data, row, 'to')] ?? NaN;
  if (Number.isNaN(x0) || Number.isNaN(x1)) return null;
  const sentUs = flightAt(data, row, 'sentUs');
  const endUs = flightAt(data, row, 'endUs');
  const drawnUntilUs = Math.min(endUs, Math.max(nowUs, sentUs));
  const inFlight = flightAt(data, row, 'fate') === FATE.inFlight || endUs > nowUs;
  const share =
    inFlight && endUs > sentUs && Number.isFinite(endUs)
      ? (drawnUntilUs - sentUs) / (endUs - sentUs)
      : flightAt(data, row, 'share');
  return clipLine(
    viewport,
    x0,
    timeToY(viewport, sentUs),
    x0 + (x1 - x0) * share,
    timeToY(viewport, drawnUntilUs),
  );
}

export function flightColour(data: SpaceTimeData, row: number, palette: Palette): string {
  const style = flightAt(data, row, 'look');
  if (style === MESSAGE_STYLE.control) return palette.ink3;
  if (style === MESSAGE_STYLE.failure) return palette.bad;
  return style === MESSAGE_STYLE.refusal ? palette.warn : palette.acc;
}

interface FlightStyle {
  colour: string;
  width: number;
  hasArrowhead: boolean;
  palette: Palette;
}

export function drawFlight(
  pen: Pen,
  segment: Segment,
  data: SpaceTimeData,
  row: number,
  { colour, width, hasArrowhead, palette }: FlightStyle,
): void {
  const [x0, y0, x1, y1] = segment;
  const style = flightAt(data, row, 'look');
  const fate = flightAt(data, row, 'fate');
  pen.strokeStyle = colour;
  pen.lineWidth = style === MESSAGE_STYLE.control ? width * 0.75 : width;
  pen.beginPath();
  pen.moveTo(x0, y0);
  pen.lineTo(x1, y1);
  pen.stroke();
  if (fate === FATE.lost) drawCross(pen, x1, y1, palette.bad, hasArrowhead ? 4.5 : 2.5);
  else if (hasArrowhead && fate === FATE.inFlight) drawDot(pen, x1, y1, style, colour, palette);
  else if (hasArrowhead) drawArrowhead(pen, segment, style, colour, palette);
}

function drawCross(pen: Pen, x: number, y: number, colour: string, size: number): void {
  pen.strokeStyle = colour;
  pen.lineWidth = 2;
  pen.beginPath();
  pen.moveTo(x - size, y - size);
  pen.lineTo(x + size, y + size);
  pen.moveTo(x + size, y - size);
  pen.lineTo(x - size, y + size);
  pen.stroke();
}

/** Draws a message in flight with the same mark as on the canvas: filled for requests, and hollow for replies. */
function drawDot(pen: Pen, x: number, y: number, style: number, colour: string, palette: Palette): void {
  pen.beginPath();
  pen.arc(x, y, style === MESSAGE_STYLE.control ? 2.2 : 4, 0, 2 * Math.PI);
  pen.fillStyle = style === MESSAGE_STYLE.reply ? palette.ground : colour;
  pen.fill();
  pen.lineWidth = 1.6;
  pen.stroke();
}

/** Draws the arrowhead of a message: filled for requests, and hollow for replies. */
function drawArrowhead(
  pen: Pen,
  [x0, y0, x1, y1]: Segment,
  style: number,
  colour: string,
  palette: Palette,
): void {
  const length = Math.hypot(x1 - x0, y1 - y0);
  if (length < 6) return;
  const size = style === MESSAGE_STYLE.control ? 6 : 9;
  const [ux, uy] = [(x1 - x0) / length, (y1 - y0) / length];
  const [bx, by] = [x1 - ux * size, y1 - uy * size];
  const half = size * 0.42;
  pen.beginPath();
  pen.moveTo(x1, y1);
  pen.lineTo(bx - uy * half, by + ux * half);
  pen.lineTo(bx + uy * half, by - ux * half);
  pen.closePath();
  const hollow =
    style === MESSAGE_STYLE.reply || style === MESSAGE_STYLE.failure || style === MESSAGE_STYLE.refusal;
  pen.fillStyle = hollow ? palette.ground : colour;
  pen.fill();
  pen.lineWidth = 1.4;
  pen.stroke();
}
