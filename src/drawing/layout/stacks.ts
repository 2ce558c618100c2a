/**
 * Lays out systems side by side for comparison, each a column under its title, so that one horizontal line partitions
 * them all alike.
 */
import type { Stack } from '../../scenario/lab/types';
import type { Box, Curve } from '../geometry';
import { straight, transposeCurve, transposeBox } from './curves';
import type { Card, Diagram, DiagramLink, DiagramNode, LayoutSpace } from './types';

/** The heights of a heading, a source and a node, and the gaps between columns and between cards in a row. */
const WIDE = { heading: 34, source: 54, node: 44, between: 24, beside: 14 };
/** In narrow columns headings and the numbers of clients take a line more. */
const NARROW = { heading: 44, source: 62, node: 38, between: 10, beside: 8 };
const WIDE_FROM = 200;
const INSET = 8;
/** Gaps between rows. The middle gap, where the partition line runs, is twice as tall. */
const GAPS = { least: 16, most: 52, phone: 18 };

/** A straight line between the sides of two cards that face each other. */
function lineBetween(a: Box, b: Box): Curve {
  if (a.y === b.y) return transposeCurve(lineBetween(transposeBox(a), transposeBox(b)));
  const x = (Math.max(a.x, b.x) + Math.min(a.x + a.width, b.x + b.width)) / 2;
  const isDown = a.y < b.y;
  return straight({ x, y: isDown ? a.y + a.height : a.y }, { x, y: isDown ? b.y : b.y + b.height });
}

/** @returns null unless the stacks hold exactly the nodes that are present */
export function placeStacks(
  stacks: readonly Stack[],
  present: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
): Diagram | null {
  const ids = stacks.flatMap(({ rows }) => rows.flat());
  if (!stacks[0] || ids.length !== present.length || !present.every(({ id }) => ids.includes(id)))
    return null;
  const isSource = (id: string): boolean => present.some((node) => node.id === id && node.isSource);
  const size = room.width / stacks.length >= WIDE_FROM ? WIDE : NARROW;
  const pitch = (room.width + size.between) / stacks.length;
  const width = pitch - size.between;
  const heights = stacks[0].rows.map((row) => (row.some(isSource) ? size.source : size.node));
  const heightAbove = (row: number): number =>
    heights.slice(0, row).reduce((sum, one) => sum + one, INSET + size.heading);
  const usedHeight = heightAbove(heights.length) + INSET;
  const spare = (room.height - usedHeight) / heights.length;
  const gap = room.isPhone ? GAPS.phone : Math.max(GAPS.least, Math.min(GAPS.most, spare));
  const cards = stacks.flatMap(({ rows }, column) =>
    rows.flatMap((members, row) => {
      const step = (width + size.beside) / members.length;
      return members.map((id, i): Card => ({
        id,
        level: isSource(id) ? 'tile' : 'name',
        nodes: [id],
        x: column * pitch + i * step,
        y: heightAbove(row) + gap * (row < heights.length / 2 ? row : row + 1),
        width: step - size.beside,
        height: heights[row] ?? size.node,
      }));
    }),
  );
  const paths = links.map(({ from, to }) => {
    const [a, b] = [from, to].map((end) => cards.find(({ id }) => id === end));
    return a && b && a !== b ? [lineBetween(a, b)] : null;
  });
  return {
    cards,
    frames: [],
    headings: stacks.map(({ title, says }, i) => ({
      title,
      says,
      x: i * pitch,
      y: INSET,
      width,
      height: size.heading,
    })),
    lines: links.flatMap(({ from, to }, i) =>
      paths[i] && from < to ? [{ ends: [from, to] as const, curves: paths[i] }] : [],
    ),
    ways: paths,
    width: room.width,
    height: usedHeight + gap * heights.length,
    pans: !room.isPhone && spare < GAPS.least,
  };
}
