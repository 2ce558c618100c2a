/**
 * Draws the most recent messages of a link beside it, on the side where their dots travel, with the newest nearest to
 * the sender. Pure.
 */
import type { RunDescription, DetailsView } from '../../protocol/messages';
import {
  headingOnTrack,
  pointOnTrack,
  boxesOverlap,
  type Box,
  type Point,
  type Track,
  type Size,
} from '../geometry';
import { TRACK_OFFSET, type Scene } from '../diagram/scene';
import type { Diagram } from '../layout/types';
import { drawArrows, hasArrows } from './arrows';
import { around, group, outline, type PathSegment, type Mark } from './marks';
import { itemMarks, itemWidth } from './icons';
import { labelledValueMarks, labelledValueWidth } from './text';

type Wire = DetailsView['wires'][number];

const HEIGHT = 24;
const CLEARANCE = 3;
const SEARCH_STEP = 3;
/** The box of a fault marker and its label, relative to the middle of the link. */
const FAULT_BOX = { x: -36, y: -14, width: 72, height: 42 };
/** The approximate maximum number of items on all links together. */
const MAX_ITEMS = 14;
const VALUE_FONT_SIZE = 20;

/** The centre of a box placed `gap` pixels to the side of the point at `length` along a track. */
function pointBeside(track: Track, length: number, { width, height }: Size, gap: number): Point {
  const fraction = length / track.length;
  const [{ x, y }, heading] = [
    pointOnTrack(track, fraction, { x: 0, y: 0 }),
    headingOnTrack(track, fraction),
  ];
  const [right, down] = [-Math.sin(heading), Math.cos(heading)];
  const distance = gap + (Math.abs(right) * width + Math.abs(down) * height) / 2;
  return { x: x + right * distance, y: y + down * distance };
}

/** The point on the link itself. The track, along which dots travel, is offset from it. */
function onWire(track: Track, fraction: number): Point {
  return pointBeside(track, fraction * track.length, { width: 0, height: 0 }, -TRACK_OFFSET);
}

function arrowhead(track: Track): Mark {
  const heading = headingOnTrack(track, 0.99);
  const { x, y } = onWire(track, 1);
  const wing = (turn: number): PathSegment => [
    x - 9 * Math.cos(heading + turn),
    y - 9 * Math.sin(heading + turn),
  ];
  return outline([wing(-0.45), [x, y], wing(0.45)], { fill: 'ink2' });
}

const CANDIDATE_POSITIONS = [0.5, 0.42, 0.58, 0.35, 0.65, 0.27, 0.73, 0.2, 0.8];

/** Draws the latest item on the link, as near to the middle as free space allows. */
function drawOnWire(wire: Wire, track: Track, tryReserve: (box: Box) => boolean): Mark[] {
  const { from, to, items } = wire;
  const item = items.at(-1);
  if (!item) return [];
  const width = itemWidth(item);
  const middle = CANDIDATE_POSITIONS.map((fraction) => onWire(track, fraction)).find((point) =>
    tryReserve(around(point, width + CLEARANCE, HEIGHT + CLEARANCE)),
  );
  if (!middle) return [];
  return [group(`${from} ${to} ${item.id}`, middle, itemMarks(item)), arrowhead(track)];
}

function drawWire(
  { from, to, items, said }: Wire,
  track: Track,
  maxItems: number,
  tryReserve: (box: Box) => boolean,
): Mark[] {
  const marks: Mark[] = [];
  const isHorizontal = Math.abs(Math.cos(headingOnTrack(track, 0.5))) > 0.5;
  const shown = items.toReversed().slice(0, maxItems);
  const lengths = shown.map((item) => (isHorizontal ? itemWidth(item) : HEIGHT) + CLEARANCE + 1);
  while (lengths.length > 1 && lengths.reduce((a, b) => a + b) > track.length - 20) lengths.pop();
  let at = Math.max(0, (track.length - lengths.reduce((a, b) => a + b, 0)) / 2);
  for (const [i, length] of lengths.entries()) {
    const item = shown[i];
    if (!item) continue;
    const size = { width: itemWidth(item), height: HEIGHT };
    // Search for free space from the preferred position towards the receiver, then wrap around to the sender.
    for (let shift = 0; shift < track.length; shift += SEARCH_STEP) {
      const middle = pointBeside(track, (at + length / 2 + shift) % track.length, size, 8);
      if (!tryReserve(around(middle, size.width + CLEARANCE, HEIGHT + CLEARANCE))) continue;
      marks.push(group(`${from} ${to} ${item.id}`, middle, itemMarks(item)));
      break;
    }
    at += length;
  }
  if (marks.length > 0) marks.push(arrowhead(track));
  if (!said) return marks;
  const size = { width: labelledValueWidth(said, VALUE_FONT_SIZE), height: VALUE_FONT_SIZE };
  const middle = pointBeside(track, track.length / 2, size, HEIGHT + 15);
  return tryReserve(around(middle, size.width + CLEARANCE, size.height))
    ? [...marks, ...labelledValueMarks(said, middle, VALUE_FONT_SIZE, 'middle')]
    : marks;
}

/** Draws the arrows and the items of all links. An item that would cover a card, fault or other item is omitted. */
export function drawWires(
  { wires, arrows }: Pick<DetailsView, 'wires' | 'arrows'>,
  links: RunDescription['links'],
  scene: Scene,
  diagram: Diagram,
): Mark[] {
  const visibleWires = wires.flatMap((wire) => {
    if (hasArrows(arrows, diagram.cards, wire.from, wire.to)) return [];
    const track = scene.tracks[links.findIndex(({ from, to }) => from === wire.from && to === wire.to)];
    return track && track.length > 0 ? [{ wire, track }] : [];
  });
  const faults = visibleWires.flatMap(({ wire, track }) => {
    const { x, y } = pointOnTrack(track, 0.5, { x: 0, y: 0 });
    return wire.isFaulty ? [{ ...FAULT_BOX, x: x + FAULT_BOX.x, y: y + FAULT_BOX.y }] : [];
  });
  const occupied = [...(scene.covered ?? []), ...faults];
  const tryReserve = (box: Box): boolean => {
    const isInBounds =
      box.x >= 0 && box.y >= 0 && box.x + box.width <= diagram.width && box.y + box.height <= diagram.height;
    return isInBounds && !occupied.some((other) => boxesOverlap(box, other)) && occupied.push(box) > 0;
  };
  const maxItems = Math.max(1, Math.round(MAX_ITEMS / visibleWires.length));
  const items = visibleWires.flatMap(({ wire, track }) =>
    wire.isOnIt ? drawOnWire(wire, track, tryReserve) : drawWire(wire, track, maxItems, tryReserve),
  );
  return [...drawArrows(arrows, diagram.cards), ...items];
}
