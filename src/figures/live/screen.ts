/** Paints the frames of a figure over its still, which keeps the place and stays for print. */
import { drawMarks } from '../../drawing/widgets/paint';
import { readTokens } from '../../drawing/pens/colours';
import type { Picture } from '../messages';

let tokens = new Map<string, string>();
let screens = 0;

function tokenOf(name: string): string {
  const value = tokens.get(name) ?? readTokens()(name);
  tokens.set(name, value);
  return value;
}

export class Screen {
  private readonly canvas = document.createElement('canvas');
  private readonly svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  private readonly stage: HTMLElement;
  /** The charts of two figures have the same ids. */
  private readonly prefix = `screen${screens++}-`;
  private picture: Picture | null = null;
  private cssWidth = 0;

  constructor(stage: HTMLElement) {
    this.stage = stage;
    for (const layer of [this.canvas, this.svg]) layer.setAttribute('aria-hidden', 'true');
    const repaint = (): void => {
      tokens = new Map();
      this.paint();
    };
    new ResizeObserver(([{ contentRect }]) => {
      this.cssWidth = contentRect.width;
      repaint();
    }).observe(stage);
    matchMedia('(prefers-color-scheme: light)').addEventListener('change', repaint);
    document.fonts.addEventListener('loadingdone', repaint);
  }

  show(picture: Picture): void {
    const { width, height, charts = '' } = picture;
    if (!this.picture) this.stage.append(this.canvas, this.svg);
    if (charts !== this.picture?.charts && charts !== '') {
      this.svg.setAttribute('viewBox', `0 0 ${width} ${height}`);
      // The page has the font, so no text needs a fixed length.
      this.svg.innerHTML = charts
        .replace(/ id="|url\(#/g, `$&${this.prefix}`)
        .replace(/ textLength="[^"]*"/g, '');
    }
    this.picture = picture;
    this.paint();
  }

  /** Uncovers the still, and frees the pixels. */
  clear(): void {
    this.picture = null;
    this.canvas.width = 0;
    this.canvas.remove();
    this.svg.remove();
  }

  private paint(): void {
    const { canvas, picture } = this;
    const pen = picture && canvas.getContext('2d');
    if (!picture || !pen) return;
    const width = Math.round((this.cssWidth || picture.width) * devicePixelRatio);
    const scale = width / picture.width;
    const height = Math.round(picture.height * scale);
    if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
    pen.setTransform(scale, 0, 0, height / picture.height, 0, 0);
    pen.lineJoin = 'round';
    drawMarks(pen, picture.marks, tokenOf);
  }
}
