/** Implements the canvas drawing interface (`Pen`) by writing SVG, so the same code draws the screen and the file. */
import type { Pen } from './pen';
import { escapeXml } from '../text/escape-xml';
import { widthOf } from '../text/text-width';

/** A number in the file, with at most two decimal places. */
function num(value: number): string {
  return String(Math.round(value * 100) / 100);
}

/** An opaque colour and its opacity as separate values, which old SVG readers need. */
export function splitOpacity(colour: string): { colour: string; opacity: number } {
  const match = /^#([0-9a-f]{6})([0-9a-f]{2})$/i.exec(colour);
  if (!match) return { colour, opacity: 1 };
  return { colour: `#${match[1] ?? ''}`, opacity: Number.parseInt(match[2] ?? 'ff', 16) / 255 };
}

export class SvgPen implements Pen {
  fillStyle: string | CanvasGradient | CanvasPattern = '#000000';
  strokeStyle: string | CanvasGradient | CanvasPattern = '#000000';
  lineWidth = 1;
  lineCap: CanvasLineCap = 'butt';
  globalAlpha = 1;
  font = '12px sans-serif';
  textAlign: CanvasTextAlign = 'start';
  textBaseline: CanvasTextBaseline = 'alphabetic';
  private readonly elements: string[] = [];
  private path: string[] = [];
  private dash: number[] = [];
  private readonly measure: ((font: string, text: string) => number) | null;

  /** @param measure returns the width of a text, if texts can be measured */
  constructor(measure: ((font: string, text: string) => number) | null = null) {
    this.measure = measure;
  }

  beginPath(): void {
    this.path = [];
  }

  closePath(): void {
    this.path.push('Z');
  }

  moveTo(x: number, y: number): void {
    this.path.push(`M${num(x)} ${num(y)}`);
  }

  lineTo(x: number, y: number): void {
    this.path.push(`${this.path.length === 0 ? 'M' : 'L'}${num(x)} ${num(y)}`);
  }

  bezierCurveTo(ax: number, ay: number, bx: number, by: number, x: number, y: number): void {
    this.path.push(`C${num(ax)} ${num(ay)} ${num(bx)} ${num(by)} ${num(x)} ${num(y)}`);
  }

  arc(x: number, y: number, radius: number, from: number, to: number): void {
    const start = [x + radius * Math.cos(from), y + radius * Math.sin(from)] as const;
    this.lineTo(...start);
    const arcTo = (angle: number): void => {
      const largeArcFlag = Math.abs(angle - from) > Math.PI && Math.abs(angle - from) < 2 * Math.PI ? 1 : 0;
      const sweep = to >= from ? 1 : 0;
      const end = `${num(x + radius * Math.cos(angle))} ${num(y + radius * Math.sin(angle))}`;
      this.path.push(`A${num(radius)} ${num(radius)} 0 ${largeArcFlag} ${sweep} ${end}`);
    };
    // A full circle needs two arcs.
    if (Math.abs(to - from) >= 2 * Math.PI - 1e-9) {
      arcTo(from + (to - from) / 2);
      this.path.push(`A${num(radius)} ${num(radius)} 0 1 1 ${num(start[0])} ${num(start[1])}`);
    } else arcTo(to);
  }

  rect(x: number, y: number, width: number, height: number): void {
    this.path.push(`M${num(x)} ${num(y)}h${num(width)}v${num(height)}h${num(-width)}Z`);
  }

  fill(): void {
    this.elements.push(`<path d="${this.path.join('')}" ${this.paint('fill', this.fillStyle)}/>`);
  }

  stroke(): void {
    const dash = this.dash.length > 0 ? ` stroke-dasharray="${this.dash.map(num).join(' ')}"` : '';
    const cap = this.lineCap === 'butt' ? '' : ` stroke-linecap="${this.lineCap}"`;
    const line = `${this.paint('stroke', this.strokeStyle)} stroke-width="${num(this.lineWidth)}"${dash}${cap}`;
    this.elements.push(`<path d="${this.path.join('')}" fill="none" ${line}/>`);
  }

  fillRect(x: number, y: number, width: number, height: number): void {
    const position = `x="${num(x)}" y="${num(y)}" width="${num(Math.max(0, width))}" height="${num(Math.max(0, height))}"`;
    this.elements.push(`<rect ${position} ${this.paint('fill', this.fillStyle)}/>`);
  }

  setLineDash(dash: number[]): void {
    this.dash = [...dash];
  }

  /** @param width the text gets this width, also where its font is missing and a wider one is used */
  fillText(text: string, x: number, y: number, width?: number): void {
    const { weight, size, family } = fontOf(this.font);
    const anchor =
      this.textAlign === 'center'
        ? 'middle'
        : this.textAlign === 'right' || this.textAlign === 'end'
          ? 'end'
          : 'start';
    // Some readers know only the alphabetic baseline.
    const baselineShift =
      this.textBaseline === 'middle' ? size * 0.35 : this.textBaseline === 'top' ? size * 0.8 : 0;
    const font = `font-family="${escapeXml(family)}" font-size="${num(size)}" font-weight="${weight}"`;
    const length = width === undefined ? '' : ` textLength="${num(width)}" lengthAdjust="spacingAndGlyphs"`;
    const position = `x="${num(x)}" y="${num(y + baselineShift)}" text-anchor="${anchor}"${length}`;
    this.elements.push(
      `<text ${position} ${font} ${this.paint('fill', this.fillStyle)}>${escapeXml(text)}</text>`,
    );
  }

  measureText(text: string): { width: number } {
    const { size, weight } = fontOf(this.font);
    return {
      width: this.measure?.(this.font, text) ?? widthOf(text, { size, isBold: Number(weight) > 500 }),
    };
  }

  /** Adds an element that is SVG already. */
  insert(markup: string): void {
    this.elements.push(markup);
  }

  private paint(name: 'fill' | 'stroke', style: string | CanvasGradient | CanvasPattern): string {
    const { colour, opacity } = splitOpacity(typeof style === 'string' ? style : '#000000');
    const alpha = opacity * this.globalAlpha;
    return `${name}="${escapeXml(colour)}"${alpha < 1 ? ` ${name}-opacity="${num(alpha)}"` : ''}`;
  }

  /** The SVG file of everything that was drawn inside a frame. */
  file(frame: { x: number; y: number; width: number; height: number }, title: string): string {
    const [x, y, width, height] = [num(frame.x), num(frame.y), num(frame.width), num(frame.height)];
    const size = `width="${width}" height="${height}" viewBox="${x} ${y} ${width} ${height}"`;
    return [
      `<svg xmlns="http://www.w3.org/2000/svg" ${size}>`,
      `<title>${escapeXml(title)}</title>`,
      ...this.elements,
      '</svg>',
      '',
    ].join('\n');
  }
}

function fontOf(font: string): { weight: string; size: number; family: string } {
  const match = /^(?:(\d+) )?([\d.]+)px (.*)$/.exec(font);
  return {
    weight: match?.[1] ?? '400',
    size: Number(match?.[2] ?? 12),
    family: match?.[3] ?? 'sans-serif',
  };
}
