/** A canvas-like `Pen` that records drawing calls as marks. Its colours are the names of theme tokens. */
import type { Pen } from './pen';
import { widthOf } from '../text/text-width';
import {
  box,
  text,
  type Ink,
  type PathSegment,
  type Mark,
  type Paint,
  type TextStyle,
} from '../widgets/marks';

/** Marks have no stroke opacity, so a line below this opacity is drawn in the border colour. */
const FAINT_OPACITY = 0.6;

/** An arc as Bézier segments of at most a quarter circle. The first leg is its start point. */
export function arcSegments(x: number, y: number, radius: number, from: number, to: number): PathSegment[] {
  const count = Math.max(1, Math.ceil(Math.abs(to - from) / (Math.PI / 2) - 1e-9));
  const step = (to - from) / count;
  const handle = (4 / 3) * Math.tan(step / 4) * radius;
  const at = (angle: number, along = 0): [number, number] => [
    x + radius * Math.cos(angle) - along * Math.sin(angle),
    y + radius * Math.sin(angle) + along * Math.cos(angle),
  ];
  const curves = Array.from({ length: count }, (_, i): PathSegment => {
    const [start, end] = [from + i * step, from + (i + 1) * step];
    return [...at(start, handle), ...at(end, -handle), ...at(end)];
  });
  return [at(from), ...curves];
}

export class MarksPen implements Pen {
  fillStyle: Pen['fillStyle'] = 'ink';
  strokeStyle: Pen['strokeStyle'] = 'ink';
  lineWidth = 1;
  lineCap: Pen['lineCap'] = 'butt';
  globalAlpha = 1;
  font = '';
  textAlign: Pen['textAlign'] = 'start';
  textBaseline: Pen['textBaseline'] = 'middle';
  readonly marks: Mark[] = [];
  private paths: { legs: PathSegment[]; isClosed: boolean }[] = [];
  private dash: Paint['dash'];

  beginPath(): void {
    this.paths = [];
  }

  closePath(): void {
    const path = this.paths.at(-1);
    if (path) path.isClosed = true;
  }

  moveTo(x: number, y: number): void {
    this.paths.push({ legs: [[x, y]], isClosed: false });
  }

  lineTo(x: number, y: number): void {
    this.extendPath([[x, y]]);
  }

  bezierCurveTo(ax: number, ay: number, bx: number, by: number, x: number, y: number): void {
    this.extendPath([[ax, ay, bx, by, x, y]]);
  }

  quadraticCurveTo(ax: number, ay: number, x: number, y: number): void {
    const [fromX = ax, fromY = ay] = this.paths.at(-1)?.legs.at(-1)?.slice(-2) ?? [];
    this.bezierCurveTo((fromX + 2 * ax) / 3, (fromY + 2 * ay) / 3, (x + 2 * ax) / 3, (y + 2 * ay) / 3, x, y);
  }

  arc(x: number, y: number, radius: number, from: number, to: number): void {
    this.extendPath(arcSegments(x, y, radius, from, to));
  }

  roundRect(x: number, y: number, width: number, height: number, radius: number): void {
    this.paths.push({ legs: [...box({ x, y, width, height }, radius, {}).legs], isClosed: true });
  }

  rect(x: number, y: number, width: number, height: number): void {
    this.roundRect(x, y, width, height, 0);
  }

  fill(): void {
    this.paint({ fill: this.fillStyle as Ink, tint: this.globalAlpha });
  }

  stroke(): void {
    const stroke = this.globalAlpha < FAINT_OPACITY ? 'line2' : (this.strokeStyle as Ink);
    this.paint({ stroke, thick: this.lineWidth, dash: this.dash });
  }

  fillRect(x: number, y: number, width: number, height: number): void {
    this.marks.push(box({ x, y, width, height }, 0, { fill: this.fillStyle as Ink, tint: this.globalAlpha }));
  }

  clearRect(x: number, y: number, width: number, height: number): void {
    this.marks.push(box({ x, y, width, height }, 0, { fill: 'ground' }));
  }

  setLineDash([dashLength, gapLength]: number[]): void {
    this.dash = dashLength && gapLength ? [dashLength, gapLength] : undefined;
  }

  /** `y` is the middle of the line, whatever the baseline is. */
  fillText(content: string, x: number, y: number): void {
    const align = this.textAlign === 'center' ? 'middle' : this.textAlign === 'right' ? 'end' : 'start';
    this.marks.push(text(content, { x, y }, { ...this.textStyle(), ink: this.fillStyle as Ink, align }));
  }

  measureText(content: string): { width: number } {
    return { width: widthOf(content, this.textStyle()) };
  }

  private textStyle(): TextStyle {
    const [weight = 0, size] = this.font.split(' ').map(parseFloat);
    return { size, isBold: weight > 500 };
  }

  private extendPath(legs: PathSegment[]): void {
    const path = this.paths.at(-1);
    if (path) path.legs.push(...legs);
    else this.paths.push({ legs, isClosed: false });
  }

  private paint(paint: Paint): void {
    for (const path of this.paths) this.marks.push({ is: 'shape', ...path, ...paint });
  }
}
