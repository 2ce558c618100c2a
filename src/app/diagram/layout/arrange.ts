/** The input and the result of one attempt to place a picture. */
import type { Box } from '../canvas/geometry';
import type { Groups } from './groups';
import type { Lanes } from './lanes';
import { LEVELS, type Detail } from './sizes';
import type { Slot, Slots } from './slots';
import type { LayoutStep } from './steps';
import type { Body } from './things';
import type { PictureNode, Room } from './types';

export interface Attempt {
  /** All nodes of the lab, present or not. */
  nodes: readonly PictureNode[];
  room: Room;
  groups: Groups;
  lanes: Lanes;
  slots: Slots;
  step: LayoutStep;
}

/** A slot with its body, and its box in the picture. */
export interface Stood extends Box {
  body: Body;
}

export interface Arrangement {
  stood: ReadonlyMap<Slot, Stood>;
  /** The beginning and the end of each lane, across it. */
  edges: readonly (readonly [begin: number, end: number])[];
  width: number;
  height: number;
}

/** The input of one attempt. The places are found only when they are wanted. */
export interface Fit {
  /** By how much it is too large for the room; 0 when it fits. */
  excess: number;
  place: () => Arrangement;
}

export function cardBody({ id }: PictureNode, detail: Detail, width: number, height: number): Body {
  return { parts: [{ id, level: LEVELS[detail], nodes: [id], x: 0, y: 0, width, height }], width, height };
}

const TURN = 2 * Math.PI;

/**
 * Angles clockwise from the top at which the members of a ring stand in the data, seen from the middle of all, present
 * or not: so nobody changes seats when one joins. Where it matters who stands on which side, they turn with the lanes.
 */
export function ringAngles({ nodes, room, lanes, groups }: Attempt, { key, members }: Slot): number[] {
  const places = nodes.filter(({ group }) => group === key).map(({ at }) => at);
  const mean = (values: readonly number[]): number =>
    values.reduce((all, value) => all + value, 0) / places.length;
  const [middleX, middleY] = [mean(places.map(([x]) => x)), mean(places.map(([, y]) => y))];
  const turns = groups.sidedRings.has(key) && lanes.isTurned !== room.isPhone;
  return members.map(({ at: [x, y] }) => {
    const [right, down] = turns ? [y - middleY, x - middleX] : [x - middleX, y - middleY];
    return (Math.atan2(right, -down) + TURN) % TURN;
  });
}
