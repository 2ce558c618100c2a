/** Renders the marks of widgets to a canvas-like `Pen`, for exported images and videos. */
import type { Point } from '../canvas/geometry';
import { ORIGIN, type Dots, type Ink, type Mark, type Shape } from './marks';
import { USUAL_SIZE } from '../../../ui/text-width';
import type { Pen } from '../../../ui/pen';

/** Resolves a theme token to its value. */
export type Tokens = (name: Ink | 'sans') => string;

function drawShape(pen: Pen, shape: Shape, { x, y }: Point, tokens: Tokens): void {
  const { legs, isClosed, fill, tint = 1, stroke, thick = 1.5, dash = [] } = shape;
  pen.beginPath();
  for (const [i, segment] of legs.entries()) {
    if (segment.length === 6)
      pen.bezierCurveTo(
        x + segment[0],
        y + segment[1],
        x + segment[2],
        y + segment[3],
        x + segment[4],
        y + segment[5],
      );
    else pen[i === 0 ? 'moveTo' : 'lineTo'](x + segment[0], y + segment[1]);
  }
  if (isClosed) pen.closePath();
  if (fill) {
    [pen.fillStyle, pen.globalAlpha] = [tokens(fill), tint];
    pen.fill();
    pen.globalAlpha = 1;
  }
  if (!stroke) return;
  [pen.strokeStyle, pen.lineWidth, pen.lineCap] = [tokens(stroke), thick, 'round'];
  pen.setLineDash([...dash]);
  pen.stroke();
  pen.setLineDash([]);
  pen.lineCap = 'butt';
}

function drawDots(pen: Pen, { places, radius, fill }: Dots, at: Point, tokens: Tokens): void {
  pen.beginPath();
  for (let i = 0; i < places.length; i += 2) {
    const [x, y] = [at.x + (places[i] ?? 0), at.y + (places[i + 1] ?? 0)];
    pen.moveTo(x + radius, y);
    pen.arc(x, y, radius, 0, 2 * Math.PI);
  }
  pen.fillStyle = tokens(fill);
  pen.fill();
}

/** Applies the translation of groups, but ignores their rotation. */
export function drawMarks(pen: Pen, marks: readonly Mark[], tokens: Tokens, at = ORIGIN): void {
  for (const mark of marks) {
    if (mark.is === 'group') drawMarks(pen, mark.marks, tokens, { x: at.x + mark.x, y: at.y + mark.y });
    else if (mark.is === 'shape') drawShape(pen, mark, at, tokens);
    else if (mark.is === 'dots') drawDots(pen, mark, at, tokens);
    else {
      const { text, x, y, size = USUAL_SIZE, ink = 'ink2', isBold, align = 'start' } = mark;
      pen.font = `${isBold ? '650' : '450'} ${size}px ${tokens('sans')}`;
      [pen.textAlign, pen.textBaseline] = [align === 'middle' ? 'center' : align, 'middle'];
      pen.fillStyle = tokens(ink);
      pen.fillText(text, at.x + x, at.y + y, pen.measureText(text).width);
    }
  }
}
