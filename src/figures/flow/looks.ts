/** The shape and colour of each kind of message. Colour is never the only difference. */
import type { Box } from '../../drawing/geometry';
import { arcSegments } from '../../drawing/pens/marks-pen';
import { around, box, line, outline, text, type Ink, type Mark } from '../../drawing/widgets/marks';
import type { Look } from '../../scenario/lab/story-figure';
import { widthOf } from '../../drawing/text/text-width';

export interface Point {
  x: number;
  y: number;
}

export const RADIUS = 7;

/** In the order of the legend. */
export const LOOKS: Readonly<Record<Look, { ink: Ink; says: string }>> = {
  request: { ink: 'acc', says: 'request' },
  retry: { ink: 'warn', says: 'retry' },
  backoff: { ink: 'warn', says: 'waits to retry' },
  response: { ink: 'ok', says: 'response' },
  update: { ink: 'r3', says: 'update' },
  heartbeat: { ink: 'ink3', says: 'heartbeat' },
  error: { ink: 'bad', says: 'error' },
  rejected: { ink: 'r5', says: 'rejected' },
  timeout: { ink: 'ink', says: 'timeout' },
  abandoned: { ink: 'ink3', says: 'caller gave up' },
  lost: { ink: 'bad', says: 'lost' },
};

export const dot = ({ x, y }: Point, radius: number, fill: Ink): Mark => ({
  is: 'dots',
  places: [x, y],
  radius,
  fill,
});

/** A share of a circle, clockwise from the top. */
export function ring({ x, y }: Point, radius: number, share: number, stroke: Ink, thick: number): Mark {
  const top = -Math.PI / 2;
  return line(arcSegments(x, y, radius, top, top + 2 * Math.PI * share), { stroke, thick });
}

function diamond({ x, y }: Point, r: number, fill: Ink): Mark {
  const corners = [[x, y - r] as const, [x + r, y] as const, [x, y + r] as const, [x - r, y] as const];
  return outline(corners, { fill, stroke: fill, thick: 1 });
}

function stroke({ x, y }: Point, [ax, ay, bx, by]: readonly number[], ink: Ink, thick: number): Mark {
  return line([[x + ax, y + ay] as const, [x + bx, y + by] as const], { stroke: ink, thick });
}

export function lookMarks(look: Look, at: Point, r = RADIUS, ink = LOOKS[look].ink): Mark[] {
  const arm = r * 0.8;
  switch (look) {
    case 'request':
      return [dot(at, r, ink)];
    case 'retry':
      return [dot(at, r, ink), dot(at, r * 0.3, 'panel')];
    case 'backoff':
      return [ring(at, r, 0.7, ink, 2), dot(at, r * 0.45, ink)];
    case 'response':
      return [dot(at, r, ink), dot(at, r * 0.6, 'panel')];
    case 'update':
      return [box(around(at, 1.8 * r), r * 0.4, { fill: ink })];
    case 'heartbeat':
      return [dot(at, r * 0.55, ink)];
    case 'error':
      return [diamond(at, r * 1.15, ink)];
    case 'rejected':
      return [dot(at, r * 1.1, ink), stroke(at, [-r * 0.65, 0, r * 0.65, 0], 'panel', r * 0.4)];
    case 'timeout':
      return [
        dot(at, r * 1.1, ink),
        dot(at, r * 0.85, 'panel'),
        stroke(at, [0, 0, 0, -r * 0.6], ink, 1.6),
        stroke(at, [0, 0, r * 0.45, r * 0.25], ink, 1.6),
      ];
    case 'abandoned':
      return [dot(at, r, ink), stroke(at, [-arm, arm, arm, -arm], 'panel', 2)];
    case 'lost':
      return [stroke(at, [-arm, -arm, arm, arm], ink, 3), stroke(at, [-arm, arm, arm, -arm], ink, 3)];
  }
}

const PILL = { size: 13, isBold: true, align: 'middle' } as const;

export const pillBox = (at: Point, label: string): Box =>
  around(at, Math.max(22, widthOf(label, PILL) + 14), 22);

/** A message with its label inside. That of a response is hollow, like its dot. */
export function pillMarks(look: Look, at: Point, label: string, ink = LOOKS[look].ink): Mark[] {
  const isHollow = look === 'response';
  const style = { ...PILL, ink: isHollow ? ink : 'on-acc' } as const;
  const radius = look === 'update' || look === 'error' || look === 'rejected' ? 5 : 11;
  const paint = isHollow ? { fill: 'panel' as const, stroke: ink } : { fill: ink, stroke: 'panel' as const };
  return [box(pillBox(at, label), radius, { ...paint, thick: isHollow ? 2 : 1 }), text(label, at, style)];
}
