import { describe, expect, it } from 'vitest';
import { boxesOverlap, type Box, type Point } from '../../../drawing/geometry';
import { centreOf, placeCard } from './place-card';

const CARD = { width: 172, height: 102 };
const ROOM = { width: 900, height: 440 };

function node(x: number, y: number): Box {
  return { x, y, width: 120, height: 80 };
}

/** The straight way between two boxes, without the parts inside them. */
function wireOf(a: Box, b: Box): Point[] {
  const [from, to] = [centreOf(a), centreOf(b)];
  return Array.from({ length: 201 }, (_, i) => ({
    x: from.x + ((to.x - from.x) * i) / 200,
    y: from.y + ((to.y - from.y) * i) / 200,
  })).filter((point) => ![a, b].some((box) => boxesOverlap(box, { ...point, width: 0, height: 0 })));
}

describe('the place of a letter', () => {
  it('is the middle of a long wire', () => {
    const [a, b] = [node(40, 180), node(740, 180)];
    const placed = placeCard(CARD, { room: ROOM, wire: wireOf(a, b), ends: [a, b], others: [] });
    expect(placed.tie).toBeNull();
    expect(Math.hypot(centreOf(placed).x - 450, centreOf(placed).y - 220)).toBeLessThan(6);
  });

  it('moves along its wire to leave another node free', () => {
    const [a, b, other] = [node(40, 180), node(740, 180), node(390, 180)];
    const placed = placeCard(CARD, { room: ROOM, wire: wireOf(a, b), ends: [a, b], others: [other] });
    expect(boxesOverlap(placed, other)).toBe(false);
  });

  it('is beside a short wire, with a tie from the middle of the wire', () => {
    const [a, b] = [node(300, 180), node(480, 180)];
    const { tie } = placeCard(CARD, { room: ROOM, wire: wireOf(a, b), ends: [a, b], others: [] });
    expect(tie?.[0].x).toBeCloseTo(450, -1);
    expect(tie?.[0].y).toBe(220);
  });

  it.each([ROOM, { width: 343, height: 410 }])('is inside a room of %o and covers neither end', (room) => {
    const places = [0, 0.5, 1].flatMap((across) =>
      [0, 0.5, 1].map((down) => node(across * (room.width - 120), down * (room.height - 80))),
    );
    for (const a of places) {
      for (const b of places.filter((other) => !boxesOverlap(a, other))) {
        const others = places.filter((other) => other !== a && other !== b);
        const placed = placeCard(CARD, { room, wire: wireOf(a, b), ends: [a, b], others });
        expect([boxesOverlap(placed, a), boxesOverlap(placed, b)]).toEqual([false, false]);
        expect(Math.min(placed.x, room.width - placed.x - CARD.width)).toBeGreaterThanOrEqual(0);
        expect(Math.min(placed.y, room.height - placed.y - CARD.height)).toBeGreaterThanOrEqual(0);
      }
    }
  });

  it('is at the one end that is drawn', () => {
    const end = node(700, 20);
    const placed = placeCard(CARD, { room: ROOM, wire: [centreOf(end)], ends: [end], others: [] });
    expect(boxesOverlap(placed, end)).toBe(false);
    expect(boxesOverlap(placed, { x: 680, y: 0, width: 160, height: 120 })).toBe(true);
  });
});
