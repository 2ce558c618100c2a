/** Builds the content ("body") of a slot: a single card, or a group drawn as one unit. */
import type { Box } from '../canvas/geometry';
import { ringOf, type RingSpace } from './ring';
import { LEVELS, cardSize, nameWidth, type SizeClass } from './sizes';
import type { Card, Level, DiagramNode, LayoutSpace } from './types';

/** How a group is drawn: as a ring, a grid of cells, an expanded group under its name, or one card (`team`). */
export type Fold = 'ring' | 'grid' | 'open' | 'team';

/** A card whose action bar has not been placed yet. */
export type CardBox = Omit<Card, 'bar'>;

/** The cards of a slot, positioned relative to its top left corner. */
export interface Body {
  /** The cards. */
  parts: readonly CardBox[];
  width: number;
  height: number;
  /** The ellipse of a ring, the frame of a grid. */
  frame?: Box;
}

const GRID_GAP = 8;
const CELL_HEIGHT = 52;
const CELLS_ACROSS = 3;
const OPEN = { heading: 28, mostInColumn: 4 };
const TEAM = { width: 200, phoneWidth: 104, height: 116, beside: 40, behind: 8 };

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
  const fitting = Math.floor((room.width - GRID_GAP) / pitch);
  const most = Math.max(1, Math.min(cells.across, members.length, fitting));
  const across = Math.ceil(members.length / Math.ceil(members.length / most));
  const parts = members.map(({ id }, i) => ({
    id,
    level,
    nodes: [id],
    x: GRID_GAP + (i % across) * pitch,
    y: heading + GRID_GAP + Math.floor(i / across) * (height + GRID_GAP),
    width,
    height,
  }));
  const size = {
    width: across * pitch + GRID_GAP,
    height: heading + Math.ceil(members.length / across) * (height + GRID_GAP) + GRID_GAP,
  };
  return { parts, ...size, frame: { x: 0, y: 0, ...size } };
}

function smallCells(members: readonly DiagramNode[]): Cells {
  const width = Math.max(...members.map(({ id, isSource }) => nameWidth(id) + (isSource ? 136 : 84)));
  return { width, height: CELL_HEIGHT, across: CELLS_ACROSS, heading: 0, level: 'grid' };
}

/** Cells in rows of three at most, with a frame around. */
export function gridBody(members: readonly DiagramNode[], room: { width: number }): Body {
  return framedGrid(members, room, smallCells(members));
}

/** The members of an expanded group below its name. They show their status too, unless all cards are tiles. */
export function openBody(members: readonly DiagramNode[], room: LayoutSpace, detail: SizeClass): Body {
  const width = Math.max(...members.map((node) => cardSize(node, 'line', 0, false).width));
  const cells = { ...smallCells(members), heading: OPEN.heading };
  if (room.isPhone) return framedGrid(members, room, cells);
  const across = members.length > OPEN.mostInColumn ? 2 : 1;
  return framedGrid(members, room, { ...cells, across, ...(detail !== 'tile' && { width, level: 'line' }) });
}

/** One card for the whole group, with room for the edges of two more stacked behind it. */
export function teamBody(group: string, members: readonly DiagramNode[], isPhone: boolean): Body {
  const width = Math.max(isPhone ? TEAM.phoneWidth : TEAM.width, nameWidth(group) + TEAM.beside);
  const nodes = members.map(({ id }) => id);
  const part: CardBox = { id: group, level: 'team', nodes, x: 0, y: 0, width, height: TEAM.height };
  return { parts: [part], width: width + TEAM.behind, height: TEAM.height + TEAM.behind };
}

/** @param angles the members' preferred angles, clockwise from the top */
export function ringBody(
  members: readonly DiagramNode[],
  angles: readonly number[],
  detail: SizeClass,
  space: RingSpace,
): Body {
  const sizes = members.map((node) => cardSize(node, detail, 0, false));
  const card = { width: Math.max(...sizes.map(({ width }) => width)), height: sizes[0]?.height ?? 0 };
  const ring = ringOf(angles, card, space);
  const level: Level = LEVELS[detail];
  const parts = members.map(({ id }, i) => ({
    id,
    level,
    nodes: [id],
    ...card,
    ...(ring.places[i] ?? { x: 0, y: 0 }),
  }));
  const body = { parts, width: ring.width, height: ring.height };
  return members.length > 1 ? { ...body, frame: ring.ellipse } : body;
}
