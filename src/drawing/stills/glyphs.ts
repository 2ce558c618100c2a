/** The icons of node kinds as marks. They mirror those of `ui/glyph.tsx`, which only React can draw. */
import type { Glyph } from '../../protocol/messages';
import type { Point } from '../geometry';
import {
  flattenMarks,
  box,
  disc,
  line,
  ORIGIN,
  outline,
  type Ink,
  type Mark,
  type Paint,
} from '../widgets/marks';
import { polyline } from './part';

export const GLYPH_SIZE = 16;

const rack = (paint: Paint): Mark[] =>
  [-7, 1.5].flatMap((y) => [
    box({ x: -7, y, width: 14, height: 5.5 }, 1.5, paint),
    polyline([-4, y + 2.75, -3.9, y + 2.75], paint),
  ]);
const rim = (y: number, paint: Paint): Mark =>
  line(
    [
      [-6, y],
      [-6, y + 2.7, 6, y + 2.7, 6, y],
    ],
    paint,
  );

const GLYPHS: Readonly<Record<Glyph, (paint: Paint) => Mark[]>> = {
  clients: (paint) => [
    disc({ x: -2, y: -3.3 }, 2.7, paint),
    line(
      [
        [-6.7, 6],
        [-6.7, 0.8, 2.7, 0.8, 2.7, 6],
      ],
      paint,
    ),
    line(
      [
        [2.7, -6],
        [5.4, -5, 5.4, -1.7, 2.7, -0.8],
      ],
      paint,
    ),
    line(
      [
        [4.7, 2],
        [6, 2.5, 6.7, 3.5, 6.7, 6],
      ],
      paint,
    ),
  ],
  balancer: (paint) =>
    [
      [0, 6.7, 0, 0, -6, -6],
      [2, -2, 6, -6],
      [-6, -2.7, -6, -6, -2.7, -6],
      [6, -2.7, 6, -6, 2.7, -6],
    ].map((coordinates) => polyline(coordinates, paint)),
  gateway: (paint) => [
    outline(
      [
        [0, -6.7],
        [5.3, -4.5],
        [5.3, 0.7],
        [5.3, 4, 3, 5.7, 0, 6.7],
        [-3, 5.7, -5.3, 4, -5.3, 0.7],
        [-5.3, -4.5],
      ],
      paint,
    ),
    polyline([-2, 0, -0.7, 1.3, 2, -1.3], paint),
  ],
  service: rack,
  server: rack,
  cache: (paint) => [polyline([2, -7, -5.5, 1.3, -0.8, 1.3, -2, 7, 5.5, -1.3, 0.8, -1.3, 2, -7], paint)],
  database: (paint) => [
    line(
      [
        [-6, 4.7],
        [-6, -4.7],
        [-6, -7.4, 6, -7.4, 6, -4.7],
        [6, 4.7],
      ],
      paint,
    ),
    ...[-4.7, 0, 4.7].map((y) => rim(y, paint)),
  ],
  queue: (paint) => [
    polyline(
      [
        -6.7, 0, -4, -5.3, 4, -5.3, 6.7, 0, 6.7, 5.3, -6.7, 5.3, -6.7, 0, -2.7, 0, -1.3, 2, 1.3, 2, 2.7, 0,
        6.7, 0,
      ],
      paint,
    ),
  ],
};

export function glyphMarks(glyph: Glyph, middle: Point = ORIGIN, stroke: Ink = 'acc'): Mark[] {
  return flattenMarks(GLYPHS[glyph]({ stroke, thick: 1.4 }), middle);
}
