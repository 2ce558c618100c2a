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
import type { Lab } from '../../../scenario/types';
import type { Arrangement, Fit } from './arrange';
import { placeActionBar } from './bars';
import { fitColumns } from './columns';
import { placeFolded } from './fold';
import { findGroups, neighboursOf, type Groups } from './groups';
import { findLanes, givenLanes, type Lanes } from './lanes';
import { routeLines } from './lines';
import { openedColumns, openedRows, type SmallLevel } from './opened';
import { fitRows } from './rows';
import { findSlots, type Slots } from './slots';
import { placeStacks } from './stacks';
import { stepsFor, type LayoutStep } from './steps';
import type { Card, Frame, Diagram, DiagramLink, DiagramNode, LayoutSpace } from './types';

/** The overflow in pixels that is tolerated as rounding error. */
const FIT_TOLERANCE = 0.5;

const EMPTY_DIAGRAM: Omit<Diagram, 'ways'> = {
  cards: [],
  frames: [],
  lines: [],
  width: 0,
  height: 0,
  pans: false,
};

/** @param open the collapsible groups that currently show their members */
export function placeDiagram(
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
  { stacks = [], folded = [] }: Pick<Lab, 'stacks' | 'folded'> = {},
  open: readonly string[] = [],
): Diagram {
  const closed = folded.filter((group) => !open.includes(group));
  if (nodes.some(({ opened, present }) => opened && present)) return placeOpened(nodes, links, room, closed);
  return placeFolded(nodes, links, closed, (remaining, ends) => {
    const present = remaining.filter((node) => node.present);
    return placeStacks(stacks, present, ends, room) ?? placeLanes(remaining, ends, room, open);
  });
}

function lanesOf(
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
  groups: Groups,
): Lanes {
  const given = room.lane ? [room.lane] : room.columns;
  return given ? givenLanes(nodes, given) : findLanes(nodes, links, groups);
}

/** Beside expanded cards the others are tiles. If they do not fit, groups collapse, and then cards show only names. */
function placeOpened(
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
  folded: readonly string[],
): Diagram {
  if (nodes.some(({ opened }) => opened?.isSpare)) return placeSpare(nodes, links, room, folded);
  const isClosed = (group: string): boolean => !nodes.some((node) => node.group === group && node.opened);
  const groups = [...new Set(nodes.flatMap(({ group }) => group ?? []))].filter(isClosed);
  const place = (one: readonly string[], small: SmallLevel): Diagram =>
    placeFolded(nodes, links, [...new Set([...folded, ...one])], (remaining, ends) =>
      fitOpened(remaining, ends, room, small),
    );
  const first = place(folded, 'tile');
  if (!first.pans && !room.isPhone) return first;
  const second = place(groups, 'tile');
  return second.pans ? place(groups, 'name') : second;
}

/** A shorter expanded card shows less than a collapsed one. */
const SPARE_HEIGHT = 60;

/**
 * Collapses the optional (`isSpare`) expanded cards if the diagram would otherwise overflow or make cards too short.
 * Where possible they remain separate cards instead of merging into their group.
 */
function placeSpare(
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
  folded: readonly string[],
): Diagram {
  if (!room.isPhone) {
    const all = nodes.map((node) => ({ ...node, opened: node.opened && { ...node.opened, isSpare: false } }));
    const whole = placeOpened(all, links, room, folded);
    const isLow = whole.cards.some(({ level, height }) => level === 'opened' && height < SPARE_HEIGHT);
    if (!whole.pans && !isLow) return whole;
  }
  const fewer = nodes.map((node) => (node.opened?.isSpare ? { ...node, opened: undefined } : node));
  const isAnyOpen = fewer.some(({ opened, present }) => opened && present);
  const single =
    isAnyOpen &&
    placeFolded(fewer, links, folded, (remaining, ends) => fitOpened(remaining, ends, room, 'tile'));
  return single && !single.pans ? single : placeDiagram(fewer, links, room, { folded });
}

const NO_GROUPS: Groups = { rings: new Set(), sidedRings: new Set(), teams: new Set(), open: new Set() };

function fitOpened(
  nodes: readonly DiagramNode[],
  links: readonly DiagramLink[],
  room: LayoutSpace,
  small: SmallLevel,
): Diagram {
  const present = nodes.filter((node) => node.present);
  const lanes = lanesOf(nodes, links, room, findGroups(nodes, neighboursOf(nodes, links), []));
  const step = { folds: new Map(), breaksRows: room.isPhone };
  const slots = findSlots(present, links, lanes, NO_GROUPS, step, room.width);
  const { arrangement, excess } = room.isPhone ? openedRows(slots, room) : openedColumns(slots, room, small);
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
    ...cardsOf(arrangement, room),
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
  open: readonly string[],
): Diagram {
  const present = nodes.filter((node) => node.present);
  const groups = findGroups(nodes, neighboursOf(nodes, links), open);
  const lanes = lanesOf(nodes, links, room, groups);
  let best: { slots: Slots; fit: Fit } | null = null;
  let last: { slots: Slots; step: LayoutStep } | null = null;
  for (const step of stepsFor(present, groups, room.isPhone)) {
    const isSame = last?.step.folds === step.folds && last.step.breaksRows === step.breaksRows;
    const slots: Slots =
      last && isSame ? last.slots : findSlots(present, links, lanes, groups, step, room.width);
    last = { slots, step };
    const attempt = { nodes, room, groups, lanes, slots, step };
    const fit = room.isPhone ? fitRows(attempt) : fitColumns(attempt);
    if (!best || fit.excess < best.fit.excess) best = { slots, fit };
    if (fit.excess <= FIT_TOLERANCE) break;
  }
  if (!best || present.length === 0) return { ...EMPTY_DIAGRAM, ways: links.map(() => null) };
  return diagramOf(best.fit.place(), best.slots, links, room, best.fit.excess);
}

function cardsOf({ placed }: Arrangement, room: LayoutSpace): Pick<Diagram, 'cards' | 'frames'> {
  const parts = [...placed.values()].flatMap(({ body, x, y }) =>
    body.parts.map((part) => ({ ...part, x: part.x + x, y: part.y + y })),
  );
  const frames = [...placed].flatMap(([{ key, fold, members }, { body, x, y }]): Frame[] => {
    if (!body.frame || !fold || fold === 'team') return [];
    const nodes = members.map(({ id }) => id);
    return [{ group: key, nodes, shape: fold, ...body.frame, x: body.frame.x + x, y: body.frame.y + y }];
  });
  const open = frames.filter(({ shape }) => shape === 'open');
  const cards = parts.map((part): Card => {
    // A member's action bar goes beside its expanded group, so that it hides neither the name nor other members.
    const frame = open.find(({ nodes }) => nodes.includes(part.id));
    const others = [...parts.filter((one) => one !== part), ...open.filter((one) => one !== frame)];
    return { ...part, bar: placeActionBar(frame ?? part, others, room) };
  });
  return { cards, frames };
}
