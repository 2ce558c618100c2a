/** Renders the marks of widgets to a canvas-like `Pen`, for exported images and videos. */
import { flattenMarks, ORIGIN, type Dots, type Ink, type Mark, type Shape } from './marks';
import { USUAL_SIZE } from '../text/text-width';
import type { Pen } from '../pens/pen';

/** Resolves a theme token to its value. */
export type Tokens = (name: Ink | 'sans') => string;

function drawShape(pen: Pen, shape: Shape, tokens: Tokens): void {
  const { legs, isClosed, fill, tint = 1, stroke, thick = 1.5, dash = [] } = shape;
  pen.beginPath();
  for (const [i, segment] of legs.entries()) {
    if (segment.length === 6) pen.bezierCurveTo(...segment);
    else pen[i === 0 ? 'moveTo' : 'lineTo'](...segment);
  }
  if (isClosed) pen.closePath();
  if (fill) {
    [pen.fillStyle, pen.globalAlpha] = [tokens(fill), tint];
    pen.fill();
    pen.globalAlpha = 1;
  }
  if (!stroke) return;
  [pen.strokeStyle, pen.lineWidth, pen.lineCap] = [tokens(stroke), thick, 'round'];
  if (dash.length > 0) pen.setLineDash([...dash]);
  pen.stroke();
  if (dash.length > 0) pen.setLineDash([]);
  pen.lineCap = 'butt';
}

function drawDots(pen: Pen, { places, radius, fill }: Dots, tokens: Tokens): void {
  pen.beginPath();
  for (let i = 0; i < places.length; i += 2) {
    const [x, y] = [places[i] ?? 0, places[i + 1] ?? 0];
    pen.moveTo(x + radius, y);
    pen.arc(x, y, radius, 0, 2 * Math.PI);
  }
  pen.fillStyle = tokens(fill);
  pen.fill();
}

export function drawMarks(pen: Pen, marks: readonly Mark[], tokens: Tokens, at = ORIGIN): void {
  let lastFont = '';
  for (const mark of flattenMarks(marks, at)) {
    if (mark.is === 'shape') drawShape(pen, mark, tokens);
    else if (mark.is === 'dots') drawDots(pen, mark, tokens);
    else {
      const { text, x, y, size = USUAL_SIZE, ink = 'ink2', isBold, align = 'start' } = mark;
      const font = `${isBold ? '650' : '450'} ${size}px ${tokens('sans')}`;
      if (font !== lastFont) pen.font = lastFont = font;
      [pen.textAlign, pen.textBaseline] = [align === 'middle' ? 'center' : align, 'middle'];
      pen.fillStyle = tokens(ink);
      // A file needs the width, for a viewer that lacks the font. A canvas need not measure.
      pen.fillText(text, x, y, 'canvas' in pen ? undefined : pen.measureText(text).width);
    }
  }
}
