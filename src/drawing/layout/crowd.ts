/**
 * A grid layout for many fully connected nodes. Messages travel in straight lines, and only the links between adjacent
 * cells are drawn.
 */
import { borderTowards, middleOf, straight } from './curves';
import type { Card, Diagram, DiagramLink, DiagramNode, LayoutSpace } from './types';

const INSET = 10;
const CELL = { width: 96, height: 42, gap: 4 };
const SIDE_CARD = { tile: 124, opened: 186, height: 84, gap: 8 };

/** Places the nodes `ids` in the grid. Other nodes and expanded cards go beside it, or above it on a phone. */
export function placeCrowd(
  ids: readonly string[],
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
): Diagram {
  const { isPhone } = room;
  const present = nodes.filter((node) => node.present);
  const sideNodes = present.filter(({ id, opened }) => opened ?? !ids.includes(id));
  const sideWidth = sideNodes.some(({ opened }) => opened) ? SIDE_CARD.opened : SIDE_CARD.tile;
  const sideHeight = sideNodes.length * (SIDE_CARD.height + SIDE_CARD.gap);
  const [left, top] = isPhone ? [0, INSET + sideHeight] : [sideWidth + 3 * SIDE_CARD.gap, INSET];
  const pitch = CELL.height + CELL.gap;
  const free = room.height - 2 * INSET;
  const fitting = Math.floor((room.width - left) / (CELL.width + CELL.gap));
  const columns = Math.max(1, Math.min(fitting, Math.ceil(Math.sqrt(ids.length))));
  const rows = Math.ceil(ids.length / columns);
  const [pitchX, pitchY] = [(room.width - left) / columns, isPhone ? pitch : Math.max(pitch, free / rows)];
  const { width } = CELL;
  const excess = isPhone ? 0 : Math.max(0, rows * pitch - free);
  const cards = present.map((node): Card => {
    const { id, opened } = node;
    const [i, k] = [ids.indexOf(id), sideNodes.indexOf(node)];
    if (k < 0) {
      const x = left + ((i % columns) + 0.5) * pitchX - width / 2;
      const y = top + (Math.floor(i / columns) + 0.5) * pitchY - CELL.height / 2;
      return { id, level: 'grid', nodes: [id], x, y, width, height: CELL.height };
    }
    const x = isPhone ? (room.width - sideWidth) / 2 : 0;
    const y =
      INSET + k * (SIDE_CARD.height + SIDE_CARD.gap) + (isPhone ? 0 : Math.max(0, free - sideHeight) / 2);
    return {
      id,
      level: opened ? 'opened' : 'tile',
      nodes: [id],
      x,
      y,
      width: sideWidth,
      height: SIDE_CARD.height,
    };
  });
  const lines: Diagram['lines'][number][] = [];
  const paths = links.map(({ from, to }) => {
    const [a, b] = [from, to].map((end) => cards.find(({ id }) => id === end));
    if (!a || !b) return null;
    const curves = [straight(borderTowards(a, middleOf(b)), borderTowards(b, middleOf(a)))];
    const cellDistance = Math.abs(a.x - b.x) / pitchX + Math.abs(a.y - b.y) / pitchY;
    if (from < to && a.level === b.level && cellDistance < 1.5) lines.push({ ends: [from, to], curves });
    return curves;
  });
  return {
    cards,
    frames: [],
    lines,
    ways: paths,
    isSparse: true,
    width: room.width,
    height: isPhone ? top + rows * pitch : room.height + excess,
    pans: excess > 0,
  };
}
