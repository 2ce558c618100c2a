/**
 * A grid layout for many fully connected nodes. Messages travel in straight lines, and only the links between adjacent
 * cells are drawn.
 */
import { placeActionBar } from './bars';
import { borderTowards, middleOf, straight } from './curves';
import type { CardBox } from './bodies';
import type { Diagram, DiagramLink, DiagramNode, LayoutSpace } from './types';

const INSET = 10;
const CELL = { width: 96, height: 42, gap: 4 };
const SIDE = { tile: 124, opened: 186, height: 84, gap: 8 };

/** Places the nodes `ids` in the grid. Other nodes and expanded cards go beside it, or above it on a phone. */
export function placeCrowd(
  ids: readonly string[],
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
): Diagram {
  const { isPhone } = room;
  const present = nodes.filter((node) => node.present);
  const aside = present.filter(({ id, opened }) => opened ?? !ids.includes(id));
  const wide = aside.some(({ opened }) => opened) ? SIDE.opened : SIDE.tile;
  const high = aside.length * (SIDE.height + SIDE.gap);
  const [left, top] = isPhone ? [0, INSET + high] : [wide + 3 * SIDE.gap, INSET];
  const pitch = CELL.height + CELL.gap;
  const free = room.height - INSET - (room.corner?.height ?? INSET);
  const fitting = Math.floor((room.width - left) / (CELL.width + CELL.gap));
  const columns = Math.max(1, Math.min(fitting, Math.ceil(Math.sqrt(ids.length))));
  const rows = Math.ceil(ids.length / columns);
  const [across, down] = [(room.width - left) / columns, isPhone ? pitch : Math.max(pitch, free / rows)];
  const { width } = CELL;
  const excess = isPhone ? 0 : Math.max(0, rows * pitch - free);
  const parts = present.map((node): CardBox => {
    const { id, opened } = node;
    const [i, k] = [ids.indexOf(id), aside.indexOf(node)];
    if (k < 0) {
      const x = left + ((i % columns) + 0.5) * across - width / 2;
      const y = top + (Math.floor(i / columns) + 0.5) * down - CELL.height / 2;
      return { id, level: 'grid', nodes: [id], x, y, width, height: CELL.height };
    }
    const x = isPhone ? (room.width - wide) / 2 : 0;
    const y = INSET + k * (SIDE.height + SIDE.gap) + (isPhone ? 0 : Math.max(0, free - high) / 2);
    return { id, level: opened ? 'opened' : 'tile', nodes: [id], x, y, width: wide, height: SIDE.height };
  });
  const lines: Diagram['lines'][number][] = [];
  const ways = links.map(({ from, to }) => {
    const [a, b] = [from, to].map((end) => parts.find(({ id }) => id === end));
    if (!a || !b) return null;
    const curves = [straight(borderTowards(a, middleOf(b)), borderTowards(b, middleOf(a)))];
    const steps = Math.abs(a.x - b.x) / across + Math.abs(a.y - b.y) / down;
    if (from < to && a.level === b.level && steps < 1.5) lines.push({ ends: [from, to], curves });
    return curves;
  });
  const others = (part: CardBox): CardBox[] => parts.filter((other) => other !== part);
  return {
    cards: parts.map((part) => ({ ...part, bar: placeActionBar(part, others(part), room) })),
    frames: [],
    lines,
    ways,
    isSparse: true,
    width: room.width,
    height: isPhone ? top + rows * pitch : room.height + excess,
    pans: excess > 0,
  };
}
