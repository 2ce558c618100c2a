/** Places the labels of a chart so that no two overlap. */
import { boxesOverlap } from '../geometry';
import type { Ink } from '../pens/colours';
import { widthOf } from '../text/text-width';

export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

export interface Label {
  text: string;
  x: number;
  /** The position of the text baseline. */
  y: number;
  anchor: 'start' | 'middle' | 'end';
  ink: Ink;
  isBold?: true;
  /** An outline in the background colour keeps the text legible over a series. */
  hasHalo?: true;
}

export class Labels {
  readonly placed: Label[] = [];
  readonly fontSize: number;

  constructor(fontSize: number) {
    this.fontSize = fontSize;
  }

  widthOf(text: string): number {
    return widthOf(text, { size: this.fontSize, isBold: true });
  }

  shortened(text: string, width: number): string {
    let truncated = text;
    while (truncated.length > 1 && this.widthOf(truncated) > width)
      truncated = `${truncated.slice(0, -2).trimEnd()}…`;
    return truncated;
  }

  boxOf({ text, x, y, anchor, isBold }: Label): Box {
    const width = widthOf(text, { size: this.fontSize, isBold });
    const left = x - { start: 0, middle: width / 2, end: width }[anchor];
    return { x: left - 1, y: y - 0.8 * this.fontSize, width: width + 2, height: this.fontSize };
  }

  put(label: Label): void {
    if (label.text !== '') this.placed.push(label);
  }

  putIfFree(label: Label): boolean {
    if (!this.isFree(this.boxOf(label))) return false;
    this.put(label);
    return true;
  }

  isFree(box: Box): boolean {
    return !this.placed.some((other) => boxesOverlap(box, this.boxOf(other)));
  }
}
