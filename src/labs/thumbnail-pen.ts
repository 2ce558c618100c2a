/** Drawing primitives for the thumbnails of labs: SVG paths in a 120 × 72 view box. Pure. */

export interface Shape {
  d: string;
  fill: string;
  fillOpacity?: number;
  stroke?: string;
  strokeWidth?: number;
  strokeDasharray?: string;
  transform?: string;
}

/** A thumbnail: shapes, and groups of them, from the back to the front. */
export type Drawing = readonly (Shape | readonly Shape[])[];

/** Maps the colour letters of a drawing to CSS variables of the theme. */
const COLOURS: Readonly<Record<string, string>> = {
  a: 'acc',
  w: 'warn-fill',
  b: 'bad',
  g: 'ok',
  p: 'you',
  v: 'r3',
  t: 'r4',
  y: 'r2',
  k: 'link',
  i: 'ink',
};

const colour = (ink: string): string => `var(--${COLOURS[ink.toLowerCase()]})`;

/**
 * `style` is one letter. Lower case fills with that colour, and upper case outlines. `d` is dim blue, `n` dim grey, and
 * `x` a dashed outline for something that is down or lost.
 */
function shape(d: string, style: string): Shape {
  if (style === 'd' || style === 'n')
    return { d, fill: colour(style === 'd' ? 'a' : 'k'), fillOpacity: 0.36 };
  if (style === 'x') return dashed(d, 'b');
  return style in COLOURS ? { d, fill: colour(style) } : line(d, style, 1.6);
}

export function line(d: string, ink = 'k', strokeWidth = 2): Shape {
  return { d, fill: 'none', stroke: colour(ink), strokeWidth };
}

export function dashed(d: string, ink = 'k'): Shape {
  return { ...line(d, ink, 1.8), strokeDasharray: '2 4' };
}

const path = (...parts: readonly (string | number)[]): string => parts.join(' ');

export function box(x: number, y: number, width: number, height: number, style: string): Shape {
  const r = Math.min(3, width / 2, height / 2);
  const [w, h] = [width - 2 * r, height - 2 * r];
  const corner = (dx: number, dy: number): string => path('a', r, r, '0 0 1', dx * r, dy * r);
  const sides = [
    'h',
    w,
    corner(1, 1),
    'v',
    h,
    corner(-1, 1),
    'h',
    -w,
    corner(-1, -1),
    'v',
    -h,
    corner(1, -1),
  ];
  return shape(path('M', x + r, y, ...sides, 'z'), style);
}

export function dot(x: number, y: number, r: number, style: string): Shape {
  return shape(path('M', x - r, y, 'a', r, r, '0 1 0', 2 * r, 0, 'a', r, r, '0 1 0', -2 * r, 0), style);
}

/** A curve from left to right, like a link in the diagram. */
export function wire(x1: number, y1: number, x2: number, y2: number): Shape {
  return line(path('M', x1, y1, 'C', (x1 + x2) / 2, y1, (x1 + x2) / 2, y2, x2, y2), 'k', 1.8);
}

/** An open-topped container at the bottom of the view box. */
export function vessel(x: number, width: number, ink: string, top = 14): Shape {
  return line(path('M', x, top, 'V 62 h', width, 'V', top), ink, 2.5);
}

export function cross(x: number, y: number, r: number): Shape {
  return line(path('M', x - r, y - r, 'l', 2 * r, 2 * r, 'm 0', -2 * r, 'l', -2 * r, 2 * r), 'b', 2.5);
}

/**
 * Draws one shape per style letter of a pattern such as `aab/a.a`. A slash starts a row, and a dot is an empty cell.
 */
function drawPattern(rows: string, draw: (column: number, row: number, style: string) => Shape): Shape[] {
  return rows
    .split('/')
    .flatMap((styles, row) =>
      Array.from(styles).flatMap((style, column) => (style === '.' ? [] : draw(column, row, style))),
    );
}

/** Boxes of one size in rows, 3 apart. */
export function grid(x: number, y: number, width: number, height: number, rows: string): Shape[] {
  return drawPattern(rows, (column, row, style) =>
    box(x + column * (width + 3), y + row * (height + 3), width, height, style),
  );
}

/** Dots in rows, with their centres `step` apart. */
export function dots(x: number, y: number, r: number, step: number, rows: string): Shape[] {
  return drawPattern(rows, (column, row, style) => dot(x + column * step, y + row * step, r, style));
}

/** Dots on a circle around the centre of the view box, clockwise from the top. */
export function ring(styles: string, r: number): Shape[] {
  return Array.from(styles, (style, i) => ({
    ...dot(60, 10, r, style),
    transform: `rotate(${(360 * i) / styles.length} 60 37)`,
  }));
}
