/** Builds the content ("body") of a slot: a single card, or a group drawn as one unit. */
import type { Box } from '../geometry';
import { ringOf, type RingSpace } from './ring';
import { LEVELS, cardSize, nameWidth, type SizeClass } from './sizes';
import type { Card, Level, DiagramNode, LayoutSpace } from './types';

/** How a group is drawn: as a ring, a grid of cells, an expanded group under its name, or one card (`team`). */
export type GroupStyle = 'ring' | 'grid' | 'open' | 'team';

export interface Body {
  /** The cards. */
  parts: readonly Card[];
  width: number;
  height: number;
  /** The ellipse of a ring, the frame of a grid. */
  frame?: Box;
}

const GRID_GAP = 8;
const CELL_HEIGHT = 52;
const MAX_COLUMNS = 3;
const EXPANDED_GROUP = { heading: 28, mostInColumn: 4 };
const GROUP_CARD = { width: 200, phoneWidth: 104, height: 116, beside: 40, behind: 8 };

interface Cells {
  width: number;
  height: number;
  /** The most cells in a row. */
  across: number;
  /** Kept free above the cells. */
  heading: number;
  level: Level;
}

function framedGrid(members: readonly DiagramNode[], room: { width: number }, cells: Cells): Body {
  const { width, height, heading, level } = cells;
  const pitch = width + GRID_GAP;
  const fittingColumns = Math.floor((room.width - GRID_GAP) / pitch);
  const maxColumns = Math.max(1, Math.min(cells.across, members.length, fittingColumns));
  const columns = Math.ceil(members.length / Math.ceil(members.length / maxColumns));
  const parts = members.map(({ id }, i) => ({
    id,
    level,
    nodes: [id],
    x: GRID_GAP + (i % columns) * pitch,
    y: heading + GRID_GAP + Math.floor(i / columns) * (height + GRID_GAP),
    width,
    height,
  }));
  const size = {
    width: columns * pitch + GRID_GAP,
    height: heading + Math.ceil(members.length / columns) * (height + GRID_GAP) + GRID_GAP,
  };
  return { parts, ...size, frame: { x: 0, y: 0, ...size } };
}

function smallCells(members: readonly DiagramNode[]): Cells {
  const width = Math.max(...members.map(({ id, isSource }) => nameWidth(id) + (isSource ? 136 : 84)));
  return { width, height: CELL_HEIGHT, across: MAX_COLUMNS, heading: 0, level: 'grid' };
}

/** Cells in rows of three at most, with a frame around. */
export function gridBody(members: readonly DiagramNode[], room: { width: number }): Body {
  return framedGrid(members, room, smallCells(members));
}

/** The members of an expanded group below its name. They show their status too, unless all cards are tiles. */
export function expandedGroupBody(
  members: readonly DiagramNode[],
  room: LayoutSpace,
  sizeClass: SizeClass,
): Body {
  const width = Math.max(...members.map((node) => cardSize(node, 'line', 0, false).width));
  const cells = { ...smallCells(members), heading: EXPANDED_GROUP.heading };
  if (room.isPhone) return framedGrid(members, room, cells);
  // Tiles are the last resort, and their small cells fit side by side where a column is too tall.
  const columns = sizeClass === 'tile' || members.length > EXPANDED_GROUP.mostInColumn ? 2 : 1;
  return framedGrid(members, room, {
    ...cells,
    across: columns,
    ...(sizeClass !== 'tile' && { width, level: 'line' }),
  });
}

/** One card for the whole group, with room for the edges of two more stacked behind it. */
export function groupCardBody(group: string, members: readonly DiagramNode[], isPhone: boolean): Body {
  const width = Math.max(
    isPhone ? GROUP_CARD.phoneWidth : GROUP_CARD.width,
    nameWidth(group) + GROUP_CARD.beside,
  );
  const nodes = members.map(({ id }) => id);
  const card: Card = { id: group, level: 'team', nodes, x: 0, y: 0, width, height: GROUP_CARD.height };
  return { parts: [card], width: width + GROUP_CARD.behind, height: GROUP_CARD.height + GROUP_CARD.behind };
}

/** @param angles the members' preferred angles, clockwise from the top */
export function ringBody(
  members: readonly DiagramNode[],
  angles: readonly number[],
  sizeClass: SizeClass,
  space: RingSpace,
): Body {
  const sizes = members.map((node) => cardSize(node, sizeClass, 0, false));
  const card = { width: Math.max(...sizes.map(({ width }) => width)), height: sizes[0]?.height ?? 0 };
  const ring = ringOf(angles, card, space);
  const level: Level = LEVELS[sizeClass];
  const parts = members.map(({ id }, i) => ({
    id,
    level,
    nodes: [id],
    ...card,
    ...(ring.corners[i] ?? { x: 0, y: 0 }),
  }));
  const body = { parts, width: ring.width, height: ring.height };
  return members.length > 1 ? { ...body, frame: ring.ellipse } : body;
}
