/** The paths of horizontal and vertical segments that an arrow can take between two cards. */
import type { Point } from '../../geometry';
import type { ChartArrow } from './arrows';
import { boundsOf, centreOf, distance, type Box, type Route } from './geometry';
import { itemAt } from './item-at';

export interface Path {
  corners: readonly Point[];
  /** Each segment as a box without thickness. */
  segments: readonly Box[];
  cost: number;
}

const BEND_COST = 25;
const COST_PER_PX = 0.1;
/** The cost of each pixel by which an end is away from the middle of its side. */
const OFF_CENTRE_COST = 0.25;
/** The distances from the cards at which a path goes around them. */
const LANES_PX = [13, 32, 51];
const STUB_PX = 20;
const CORNER_PX = 6;

/** The places on a side of this length, from its middle. The ends of a side are round. */
function portsOn(length: number): number[] {
  return length < 60 ? [0, -7, 7] : [0, -16, 16, -32, 32].filter((at) => Math.abs(at) <= length / 2 - 12);
}

type Draft = { corners: Point[]; offCentre: number };

const draft = (offCentre: number, ...corners: [number, number][]): Draft => ({
  corners: corners.map(([x, y]) => ({ x, y })),
  offCentre,
});

/** The paths that leave `a` at its top or bottom. The others are the same paths with the axes swapped. */
function verticalDrafts(kind: ChartArrow['kind'], a: Box, b: Box): Draft[] {
  const [from, to] = [centreOf(a), centreOf(b)];
  const drafts: Draft[] = [];
  for (const way of [-1, 1]) {
    const start = from.y + (way * a.h) / 2;
    const near = to.y - (way * b.h) / 2;
    const far = to.y + (way * b.h) / 2;
    const outer = way * Math.max(way * start, way * far);
    const isAhead = way * (near - start) > 0;
    for (const out of portsOn(a.w)) {
      const x = from.x + out;
      const off = Math.abs(out);
      if (kind === 'anywhere') {
        drafts.push(draft(off, [x, start + way * STUB_PX], [x, start]));
        continue;
      }
      if (isAhead && Math.abs(x - to.x) <= Math.max(...portsOn(b.w)))
        drafts.push(draft(2 * off, [x, start], [x, near]));
      if (isAhead && Math.abs(x - to.x) > b.w / 2 + 14) {
        const edge = to.x + (Math.sign(x - to.x) * b.w) / 2;
        for (const into of portsOn(b.h))
          drafts.push(draft(off + 4 * Math.abs(into), [x, start], [x, to.y + into], [edge, to.y + into]));
      }
      for (const into of portsOn(b.w)) {
        const end = to.x + into;
        if (Math.abs(end - x) < 14) continue;
        const via = (lane: number, y: number): void => {
          drafts.push(draft(off + Math.abs(into), [x, start], [x, lane], [end, lane], [end, y]));
        };
        for (const lane of kind === 'loop' ? LANES_PX.slice(0, 1) : LANES_PX) via(outer + way * lane, far);
        if (isAhead) via((start + near) / 2, near);
      }
    }
  }
  return drafts;
}

function pathOf({ corners, offCentre }: Draft): Path {
  const segments = corners.slice(1).map(({ x, y }, i) => {
    const before = itemAt(corners, i);
    return {
      x: Math.min(x, before.x),
      y: Math.min(y, before.y),
      w: Math.abs(x - before.x),
      h: Math.abs(y - before.y),
    };
  });
  const length = segments.reduce((sum, { w, h }) => sum + w + h, 0);
  const cost = BEND_COST * (segments.length - 1) + COST_PER_PX * length + OFF_CENTRE_COST * offCentre;
  return { corners, segments, cost };
}

/** All paths of an arrow, the simplest first. They may still run through other cards. */
export function pathsBetween(kind: ChartArrow['kind'], from: Box, to: Box): Path[] {
  const turned = ({ x, y, w, h }: Box): Box => ({ x: y, y: x, w: h, h: w });
  const horizontal = verticalDrafts(kind, turned(from), turned(to)).map(({ corners, offCentre }) => ({
    corners: corners.map(({ x, y }) => ({ x: y, y: x })),
    offCentre: 2 * offCentre,
  }));
  return [...verticalDrafts(kind, from, to), ...horizontal].map(pathOf).sort((a, b) => a.cost - b.cost);
}

/** The path with round corners. The line ends inside the arrowhead. */
export function routeOf({ corners, segments }: Path): Route {
  const towards = (from: Point, to: Point, px: number): string => {
    const share = Math.min(0.5, px / distance(from, to));
    return `${(from.x + (to.x - from.x) * share).toFixed(1)} ${(from.y + (to.y - from.y) * share).toFixed(1)}`;
  };
  const [before, tip] = [itemAt(corners, -2), itemAt(corners, -1)];
  const bends = corners.slice(1, -1).map((corner, i) => {
    const enters = towards(corner, itemAt(corners, i), CORNER_PX);
    const leaves = towards(corner, itemAt(corners, i + 2), CORNER_PX);
    return `L${enters}Q${towards(corner, tip, 0)} ${leaves}`;
  });
  return {
    d: `M${towards(itemAt(corners, 0), itemAt(corners, 1), 0)}${bends.join('')}L${towards(tip, before, 5)}`,
    points: corners,
    bounds: boundsOf(segments),
    tip,
    angle: (Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI,
  };
}
