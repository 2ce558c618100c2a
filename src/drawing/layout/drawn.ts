/** Reads the cards of the builder back from the positions of their nodes, so that a run keeps their arrangement. */
import { GRID } from '../../scenario/system/drawn-grid';
import type { Point } from '../geometry';
import { dropPosition } from './drop';
import type { Card, DiagramNode } from './types';

/** The nodes of one card of the builder, and the position of the first. */
interface DrawnUnit extends Point {
  nodes: DiagramNode[];
}

const laneStartOf = (x: number): number => Math.floor(x / GRID.lane) * GRID.lane;
const isInner = ({ at: [x] }: DiagramNode): boolean => x !== laneStartOf(x);

/** A node that stands behind a router belongs to the nearest card above it in its lane. */
function unitsOf(nodes: readonly DiagramNode[]): DrawnUnit[] {
  const units = new Map<string, DrawnUnit>();
  const byHeight = nodes.toSorted((a, b) => a.at[1] - b.at[1] || a.at[0] - b.at[0]);
  for (const node of byHeight) {
    const [x, y] = [laneStartOf(node.at[0]), node.at[1]];
    const key = `${x} ${node.group ?? node.id}`;
    const unit = isInner(node) ? [...units.values()].findLast((one) => one.x === x) : units.get(key);
    if (unit) unit.nodes.push(node);
    else units.set(key, { x, y, nodes: [node] });
  }
  return [...units.values()];
}

function lanesOf(units: readonly DrawnUnit[]): DrawnUnit[][] {
  const starts = [...new Set(units.map(({ x }) => x))].sort((a, b) => a - b);
  return starts.map((start) => units.filter(({ x }) => x === start).sort((a, b) => a.y - b.y));
}

/** Gives each node that is present the row of its card. The builder centres each lane, and so do the rows. */
export function withDrawnRows(nodes: readonly DiagramNode[]): DiagramNode[] {
  const rows = new Map(
    lanesOf(unitsOf(nodes.filter(({ present }) => present))).flatMap((lane) =>
      lane.flatMap((unit, i) => unit.nodes.map(({ id }) => [id, i - (lane.length - 1) / 2] as const)),
    ),
  );
  return nodes.map((node) => ({ ...node, drawn: { row: rows.get(node.id) ?? 0, isInner: isInner(node) } }));
}

/** The positions of all nodes after one was dropped. Its whole card of the builder moves, and all stay on the grid. */
export function drawnPositionsAfterDrop(
  id: string,
  point: Point,
  cards: readonly Card[],
  nodes: readonly DiagramNode[],
): Record<string, Point> {
  const units = unitsOf(nodes);
  const dragged = cards.find((card) => card.id === id)?.nodes[0] ?? id;
  const isIn = (unit: DrawnUnit | undefined, node: string): boolean =>
    unit?.nodes.some((one) => one.id === node) ?? false;
  const moved = units.find((unit) => isIn(unit, dragged));
  const others = cards.filter((card) => card.nodes.includes(dragged) || !isIn(moved, card.nodes[0] ?? ''));
  const atUnits = units.flatMap(({ x, y, nodes: some }) =>
    some.map((one) => ({ ...one, at: [x, y] as const })),
  );
  const dropped = dropPosition(dragged, point, others, atUnits);
  const positions: Record<string, Point> = {};
  const lanes = lanesOf(units.map((unit) => (unit === moved ? { ...unit, ...dropped } : unit)));
  for (const [lane, laneUnits] of lanes.entries()) {
    let top = 0;
    for (const unit of laneUnits) {
      const heights = [...new Set(unit.nodes.map(({ at }) => at[1]))];
      for (const { id: node, at } of unit.nodes)
        positions[node] = {
          x: lane * GRID.lane + at[0] - laneStartOf(at[0]),
          y: (top + heights.indexOf(at[1])) * GRID.row,
        };
      top += heights.length;
    }
  }
  return positions;
}
