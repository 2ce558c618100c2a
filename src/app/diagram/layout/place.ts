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
import { barFor } from './bars';
import { fitColumns } from './columns';
import { placeFolded } from './fold';
import { findGroups, neighboursOf, type Groups } from './groups';
import { findLanes, givenLanes, type Lanes } from './lanes';
import { drawLines } from './lines';
import { openedColumns, openedRows, type Small } from './opened';
import { fitRows } from './rows';
import { findSlots, type Slots } from './slots';
import { placeStacks } from './stacks';
import { stepsFor, type LayoutStep } from './steps';
import type { Card, Frame, Picture, PictureLink, PictureNode, Room } from './types';

/** The overflow in pixels that is tolerated as rounding error. */
const FITS = 0.5;

const NOTHING: Omit<Picture, 'ways'> = { cards: [], frames: [], lines: [], width: 0, height: 0, pans: false };

/** @param open the collapsible groups that currently show their members */
export function placePicture(
  nodes: readonly PictureNode[],
  links: readonly PictureLink[],
  room: Room,
  { stacks = [], folded = [] }: Pick<Lab, 'stacks' | 'folded'> = {},
  open: readonly string[] = [],
): Picture {
  const closed = folded.filter((group) => !open.includes(group));
  if (nodes.some(({ opened, present }) => opened && present)) return placeOpened(nodes, links, room, closed);
  return placeFolded(nodes, links, closed, (left, ends) => {
    const present = left.filter((node) => node.present);
    return placeStacks(stacks, present, ends, room) ?? placeLanes(left, ends, room, open);
  });
}

function lanesOf(
  nodes: readonly PictureNode[],
  links: readonly PictureLink[],
  room: Room,
  groups: Groups,
): Lanes {
  const given = room.lane ? [room.lane] : room.columns;
  return given ? givenLanes(nodes, given) : findLanes(nodes, links, groups);
}

/** Beside expanded cards the others are tiles. If they do not fit, groups collapse, and then cards show only names. */
function placeOpened(
  nodes: readonly PictureNode[],
  links: readonly PictureLink[],
  room: Room,
  folded: readonly string[],
): Picture {
  if (nodes.some(({ opened }) => opened?.isSpare)) return placeSpare(nodes, links, room, folded);
  const isClosed = (group: string): boolean => !nodes.some((node) => node.group === group && node.opened);
  const groups = [...new Set(nodes.flatMap(({ group }) => group ?? []))].filter(isClosed);
  const place = (one: readonly string[], small: Small): Picture =>
    placeFolded(nodes, links, [...new Set([...folded, ...one])], (left, ends) =>
      fitOpened(left, ends, room, small),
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
  nodes: readonly PictureNode[],
  links: readonly PictureLink[],
  room: Room,
  folded: readonly string[],
): Picture {
  if (!room.isPhone) {
    const all = nodes.map((node) => ({ ...node, opened: node.opened && { ...node.opened, isSpare: false } }));
    const whole = placeOpened(all, links, room, folded);
    const isLow = whole.cards.some(({ level, height }) => level === 'opened' && height < SPARE_HEIGHT);
    if (!whole.pans && !isLow) return whole;
  }
  const fewer = nodes.map((node) => (node.opened?.isSpare ? { ...node, opened: undefined } : node));
  const isAnyOpen = fewer.some(({ opened, present }) => opened && present);
  const single =
    isAnyOpen && placeFolded(fewer, links, folded, (left, ends) => fitOpened(left, ends, room, 'tile'));
  return single && !single.pans ? single : placePicture(fewer, links, room, { folded });
}

const NO_GROUPS: Groups = { rings: new Set(), sidedRings: new Set(), teams: new Set(), open: new Set() };

function fitOpened(
  nodes: readonly PictureNode[],
  links: readonly PictureLink[],
  room: Room,
  small: Small,
): Picture {
  const present = nodes.filter((node) => node.present);
  const lanes = lanesOf(nodes, links, room, findGroups(nodes, neighboursOf(nodes, links), []));
  const step = { folds: new Map(), breaksRows: room.isPhone };
  const slots = findSlots(present, links, lanes, NO_GROUPS, step, room.width);
  const { arrangement, excess } = room.isPhone ? openedRows(slots, room) : openedColumns(slots, room, small);
  return pictureOf(arrangement, slots, links, room, excess);
}

function pictureOf(
  arrangement: Arrangement,
  slots: Slots,
  links: readonly PictureLink[],
  room: Room,
  excess: number,
): Picture {
  return {
    ...cardsOf(arrangement, room),
    ...drawLines(arrangement, slots, links, room.isPhone),
    width: arrangement.width,
    height: arrangement.height,
    pans: excess > FITS,
  };
}

function placeLanes(
  nodes: readonly PictureNode[],
  links: readonly PictureLink[],
  room: Room,
  open: readonly string[],
): Picture {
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
    if (fit.excess <= FITS) break;
  }
  if (!best || present.length === 0) return { ...NOTHING, ways: links.map(() => null) };
  return pictureOf(best.fit.place(), best.slots, links, room, best.fit.excess);
}

function cardsOf({ stood }: Arrangement, room: Room): Pick<Picture, 'cards' | 'frames'> {
  const parts = [...stood.values()].flatMap(({ body, x, y }) =>
    body.parts.map((part) => ({ ...part, x: part.x + x, y: part.y + y })),
  );
  const frames = [...stood].flatMap(([{ key, fold, members }, { body, x, y }]): Frame[] => {
    if (!body.frame || !fold || fold === 'team') return [];
    const nodes = members.map(({ id }) => id);
    return [{ group: key, nodes, shape: fold, ...body.frame, x: body.frame.x + x, y: body.frame.y + y }];
  });
  const open = frames.filter(({ shape }) => shape === 'open');
  const cards = parts.map((part): Card => {
    // A member's action bar goes beside its expanded group, so that it hides neither the name nor other members.
    const frame = open.find(({ nodes }) => nodes.includes(part.id));
    const others = [...parts.filter((one) => one !== part), ...open.filter((one) => one !== frame)];
    return { ...part, bar: barFor(frame ?? part, others, room) };
  });
  return { cards, frames };
}
