/**
 * The layered graph layout: gives each card its position and level of detail at zoom 1, from the nodes that are present
 * and the available space. Pure, and fast enough to run whenever either changes.
 *
 * Nodes are assigned to lanes (`lanes.ts`) and slots (`slots.ts`). Ever more compact cards are then tried until they
 * fit (`steps.ts`), and the links are routed (`lines.ts`).
 *
 * Coordinates start at the top left corner of the available space. A node's `at` comes from the scenario or from a
 * drag, and only its order counts. Frames are drawn first, then lines, then cards.
 */
import type { Lab } from '../../scenario/lab/types';
import { boxesOverlap } from '../geometry';
import type { Arrangement, Fit } from './arrange';
import { fitColumns } from './columns';
import { placeFolded } from './fold';
import { findGroups, neighboursOf, type Groups } from './groups';
import { drawnLanes, findLanes, givenLanes, type Lanes } from './lanes';
import { routeLines } from './lines';
import { openedColumns, openedRows, type SmallLevel } from './opened';
import { fitRows } from './rows';
import { FLAT_CARD } from './sizes';
import { findSlots, type Slots } from './slots';
import { placeStacks } from './stacks';
import { stepsFor, type LayoutStep } from './steps';
import type { Frame, Diagram, DiagramLink, DiagramNode, LayoutSpace } from './types';

/** The overflow in pixels that is tolerated as rounding error. */
const FIT_TOLERANCE = 0.5;

const LARGEST_GRID_ON_PHONE = 8;
const LARGE_GROUP = 5;

const EMPTY_DIAGRAM: Omit<Diagram, 'ways'> = {
  cards: [],
  frames: [],
  lines: [],
  width: 0,
  height: 0,
  pans: false,
};

/** @param expandedGroups the collapsible groups that currently show their members */
export function placeDiagram(
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
  { stacks = [], folded = [] }: Pick<Lab, 'stacks' | 'folded'> = {},
  expandedGroups: readonly string[] = [],
): Diagram {
  const collapsedGroups = folded.filter((group) => !expandedGroups.includes(group));
  if (nodes.some(({ opened, present }) => opened && present))
    return placeOpened(nodes, links, room, collapsedGroups);
  return placeFolded(nodes, links, collapsedGroups, (remaining, ends) => {
    const present = remaining.filter((node) => node.present);
    return placeStacks(stacks, present, ends, room) ?? placeLanes(remaining, ends, room, expandedGroups);
  });
}

/**
 * A drawn system keeps its lanes, so where it does not fit, its groups become small cards, the largest first. Only then
 * are the rows of a phone broken.
 */
export function placeDrawn(
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
  folded: readonly string[],
  expandedGroups: readonly string[],
): Diagram {
  const sizes = new Map<string, number>();
  for (const { group, present } of nodes) if (group && present) sizes.set(group, (sizes.get(group) ?? 0) + 1);
  const foldable = [...sizes]
    .filter(([group, size]) => size > 1 && !folded.includes(group))
    .filter(([group]) => !nodes.some((node) => node.group === group && node.opened))
    .sort((a, b) => b[1] - a[1])
    .map(([group]) => group);
  const place = (count: number, keepsRows: boolean): Diagram =>
    placeDiagram(
      nodes,
      links,
      { ...room, keepsRows },
      { folded: [...folded, ...foldable.slice(0, count)] },
      expandedGroups,
    );
  const smallest = place(foldable.length, true);
  if (smallest.pans) return room.isPhone ? place(foldable.length, false) : smallest;
  // A phone has height for any grid, but the other cards would be screens away.
  const large = foldable.filter((group) => room.isPhone && (sizes.get(group) ?? 0) > LARGEST_GRID_ON_PHONE);
  for (let count = large.length; count < foldable.length; count++) {
    const diagram = place(count, true);
    // A ring that shares the row of a phone can be too narrow for its members.
    const isSqueezed = diagram.cards.some((a, i) =>
      diagram.cards.slice(0, i).some((b) => boxesOverlap(a, b)),
    );
    if (!diagram.pans && !isSqueezed) return diagram;
  }
  return smallest;
}

function lanesOf(
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
  groups: Groups,
): Lanes {
  const fixedLanes = room.lane ? [room.lane] : room.columns;
  if (fixedLanes) return givenLanes(nodes, fixedLanes);
  return nodes.some(({ drawn }) => drawn) ? drawnLanes(nodes) : findLanes(nodes, links, groups);
}

/** Beside expanded cards the others are tiles. If they do not fit, groups collapse, and then cards show only names. */
function placeOpened(
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
  folded: readonly string[],
): Diagram {
  if (nodes.some(({ opened }) => opened?.isSpare)) return placeWithOptional(nodes, links, room, folded);
  const isClosed = (group: string): boolean => !nodes.some((node) => node.group === group && node.opened);
  const groups = [...new Set(nodes.flatMap(({ group }) => group ?? []))].filter(isClosed);
  const layOutWith = (moreFolded: readonly string[], smallLevel: SmallLevel): Diagram =>
    placeFolded(nodes, links, [...new Set([...folded, ...moreFolded])], (remaining, ends) =>
      fitOpened(remaining, ends, room, smallLevel),
    );
  const first = layOutWith(folded, 'tile');
  if (!first.pans && !room.isPhone) return first;
  const second = layOutWith(groups, 'tile');
  return second.pans ? layOutWith(groups, 'name') : second;
}

/**
 * Collapses the optional (`isSpare`) expanded cards if the diagram would otherwise overflow or make cards too short.
 * Where possible they remain separate cards instead of merging into their group.
 */
function placeWithOptional(
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
  folded: readonly string[],
): Diagram {
  if (!room.isPhone) {
    const all = nodes.map((node) => ({ ...node, opened: node.opened && { ...node.opened, isSpare: false } }));
    const allExpanded = placeOpened(all, links, room, folded);
    const tooSmall = allExpanded.cards.filter(
      ({ level, width, height }) =>
        level === 'opened' && height < FLAT_CARD.height && width < FLAT_CARD.width,
    );
    // The members of a large group collapse where they are, so that the rest of the diagram stays as it was.
    if (!allExpanded.pans && (tooSmall.length === 0 || tooSmall.length >= LARGE_GROUP))
      return {
        ...allExpanded,
        cards: allExpanded.cards.map((card) => (tooSmall.includes(card) ? { ...card, level: 'line' } : card)),
      };
    // If even that overflows, the group closes before the other cards do.
    const spare = nodes.filter(({ opened, present }) => present && opened?.isSpare);
    const large = spare.find(
      ({ group }) => group && spare.filter((one) => one.group === group).length >= LARGE_GROUP,
    );
    if (large && spare.some(({ group }) => group !== large.group)) {
      const rest = nodes.map((node) => (node.group === large.group ? { ...node, opened: undefined } : node));
      return placeWithOptional(rest, links, room, folded);
    }
  }
  const withoutSpare = nodes.map((node) => (node.opened?.isSpare ? { ...node, opened: undefined } : node));
  const isAnyOpen = withoutSpare.some(({ opened, present }) => opened && present);
  const ungrouped =
    isAnyOpen &&
    placeFolded(withoutSpare, links, folded, (remaining, ends) => fitOpened(remaining, ends, room, 'tile'));
  return ungrouped && !ungrouped.pans ? ungrouped : placeDiagram(withoutSpare, links, room, { folded });
}

const NO_GROUPS: Groups = { rings: new Set(), sidedRings: new Set(), teams: new Set(), open: new Set() };

function fitOpened(
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
  smallLevel: SmallLevel,
): Diagram {
  const present = nodes.filter((node) => node.present);
  const lanes = lanesOf(nodes, links, room, findGroups(nodes, neighboursOf(nodes, links), []));
  const step = { folds: new Map(), breaksRows: room.isPhone };
  const slots = findSlots(present, links, lanes, NO_GROUPS, step, room.width);
  const { arrangement, excess } = room.isPhone
    ? openedRows(slots, room)
    : openedColumns(slots, room, smallLevel);
  return diagramOf(arrangement, slots, links, room, excess);
}

function diagramOf(
  arrangement: Arrangement,
  slots: Slots,
  links: readonly DiagramLink[],
  room: LayoutSpace,
  excess: number,
): Diagram {
  return {
    ...cardsOf(arrangement),
    ...routeLines(arrangement, slots, links, room.isPhone),
    width: arrangement.width,
    height: arrangement.height,
    pans: excess > FIT_TOLERANCE,
  };
}

function placeLanes(
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
  expandedGroups: readonly string[],
): Diagram {
  const present = nodes.filter((node) => node.present);
  const groups = findGroups(nodes, neighboursOf(nodes, links), expandedGroups);
  const lanes = lanesOf(nodes, links, room, groups);
  let best: { slots: Slots; fit: Fit } | null = null;
  let last: { slots: Slots; step: LayoutStep } | null = null;
  for (const step of stepsFor(present, groups, room.isPhone)) {
    if (step.breaksRows && room.keepsRows) break;
    const hasSameSlots = last?.step.folds === step.folds && last.step.breaksRows === step.breaksRows;
    const slots: Slots =
      last && hasSameSlots ? last.slots : findSlots(present, links, lanes, groups, step, room.width);
    last = { slots, step };
    const attempt = { nodes, room, groups, lanes, slots, step };
    const fit = room.isPhone ? fitRows(attempt) : fitColumns(attempt);
    if (!best || fit.excess < best.fit.excess) best = { slots, fit };
    if (fit.excess <= FIT_TOLERANCE) break;
  }
  if (!best || present.length === 0) return { ...EMPTY_DIAGRAM, ways: links.map(() => null) };
  return diagramOf(best.fit.place(), best.slots, links, room, best.fit.excess);
}

function cardsOf({ placed }: Arrangement): Pick<Diagram, 'cards' | 'frames'> {
  const cards = [...placed.values()].flatMap(({ body, x, y }) =>
    body.parts.map((part) => ({ ...part, x: part.x + x, y: part.y + y })),
  );
  const frames = [...placed].flatMap(([{ key, fold, members }, { body, x, y }]): Frame[] => {
    if (!body.frame || !fold || fold === 'team') return [];
    const nodes = members.map(({ id }) => id);
    return [{ group: key, nodes, shape: fold, ...body.frame, x: body.frame.x + x, y: body.frame.y + y }];
  });
  return { cards, frames };
}
