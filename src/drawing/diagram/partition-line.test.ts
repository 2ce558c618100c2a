import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { boxesOverlap, type Point } from '../geometry';
import { containsBox, containsPoint, inflateBox } from '../layout/boxes';
import {
  partitionLineOf,
  placePartitionLabel,
  placePartitions,
  segmentsBetween,
  type Line,
} from './partition-line';

const AREA = { x: 0, y: 0, width: 600, height: 400 };
const [x, y] = [fc.integer({ min: 0, max: AREA.width }), fc.integer({ min: 0, max: AREA.height })];
const size = fc.integer({ min: 10, max: 150 });
const obstacles = fc.array(fc.record({ x, y, width: size, height: size }), { maxLength: 10 });
const lines = fc
  .record({ x1: x, y1: y, x2: x, y2: y })
  .chain((line) => fc.constantFrom(line, { ...line, x2: line.x1 }, { ...line, y2: line.y1 }));

function pointsOf({ x1, y1, x2, y2 }: Line): Point[] {
  return Array.from({ length: 101 }, (_, i) => ({
    x: x1 + ((x2 - x1) * i) / 100,
    y: y1 + ((y2 - y1) * i) / 100,
  }));
}

const lengthOf = ({ x1, y1, x2, y2 }: Line): number => Math.hypot(x2 - x1, y2 - y1);

it('interrupts the line of a partition at each obstacle, and nowhere else', async () => {
  await fc.assert(
    fc.property(
      lines.filter((line) => lengthOf(line) > 10),
      obstacles,
      (line, boxes) => {
        const segments = segmentsBetween(line, boxes);
        const isNear = (point: Point, by: number): boolean =>
          boxes.some((box) => containsPoint(inflateBox(box, by), point));
        const isDrawn = (point: Point): boolean =>
          segments.some((one) => {
            const detour =
              lengthOf({ ...one, x1: point.x, y1: point.y }) + lengthOf({ ...one, x2: point.x, y2: point.y });
            return detour < lengthOf(one) + 0.01;
          });
        expect(segments.flatMap(pointsOf).filter((point) => isNear(point, -0.01))).toEqual([]);
        expect(pointsOf(line).filter((point) => !isNear(point, 6) && !isDrawn(point))).toEqual([]);
      },
    ),
  );
});

it('puts the label of a partition inside the area, and on no obstacle', async () => {
  await fc.assert(
    fc.property(lines, obstacles, (line, boxes) => {
      const label = placePartitionLabel(line, AREA, boxes, []);
      fc.pre(label !== null);
      expect(containsBox(AREA, label)).toBe(true);
      expect(boxes.filter((box) => boxesOverlap(box, label))).toEqual([]);
    }),
  );
});

it('moves the label from the middle of the line when a link crosses there', () => {
  const line = { x1: 0, y1: 200, x2: 600, y2: 200 };
  const at = (down: number): Point => ({ x: 300, y: down });
  const link = { from: at(100), controlA: at(150), controlB: at(250), to: at(300) };
  expect(placePartitionLabel(line, AREA, [], [])).toMatchObject({ x: 234 });
  expect(placePartitionLabel(line, AREA, [], [link])).toMatchObject({ x: 129 });
});

it('draws no line when every straight one would cut through a card', () => {
  const server = (down: number) => ({ x: 400, y: down, width: 300, height: 90 });
  const balancer = { x: 0, y: 0, width: 350, height: 290 };
  const boxes = new Map(Object.entries({ lb: balancer, s1: server(0), s2: server(100), s3: server(200) }));
  const lengthFor = (target: string): number =>
    lengthOf((partitionLineOf(target, boxes) ?? expect.fail()).line);
  expect(lengthFor('s1,s2 | lb,s3')).toBe(0);
  expect(lengthFor('s1,s2,s3 | lb')).toBeGreaterThan(balancer.height);
});

it('gives two partitions in the same gap a label each, side by side', () => {
  const card = (top: number) => ({ x: 50, y: top, width: 500, height: 40 });
  const boxes = new Map([
    ['a', card(0)],
    ['b', card(200)],
    ['c', card(300)],
  ]);
  const placed = placePartitions(['a|b', 'a|b,c', 'a|b'], { boxes, obstacles: [], links: [], area: AREA });
  const labels = placed.flatMap(({ label }) => label ?? []);
  expect(labels).toHaveLength(2);
  expect(labels[0].y).toBe(labels[1].y);
  expect(boxesOverlap(labels[0], labels[1])).toBe(false);
});
