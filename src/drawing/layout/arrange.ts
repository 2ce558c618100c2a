/** The input and the result of one layout attempt, shared by the column and row layouts. */
import type { Box } from '../geometry';
import type { Groups } from './groups';
import type { Lanes } from './lanes';
import { LEVELS, type SizeClass } from './sizes';
import type { Slot, Slots } from './slots';
import type { LayoutStep } from './steps';
import type { Body } from './bodies';
import type { DiagramNode, LayoutSpace } from './types';

export interface LayoutAttempt {
  /** All nodes of the lab, present or not. */
  nodes: readonly DiagramNode[];
  /** The available space. */
  room: LayoutSpace;
  groups: Groups;
  lanes: Lanes;
  slots: Slots;
  /** The card style that this attempt tries. */
  step: LayoutStep;
}

/** A slot's content, and its box in the diagram. */
export interface PlacedBody extends Box {
  body: Body;
}

export interface Arrangement {
  placed: ReadonlyMap<Slot, PlacedBody>;
  /** Where each lane begins and ends: its left and right edge for a column, its top and bottom for a row. */
  edges: readonly (readonly [begin: number, end: number])[];
  width: number;
  height: number;
}

/** The result of measuring an attempt. Positions are computed only for the attempt that is chosen. */
export interface Fit {
  /** By how many pixels the attempt overflows the available space; 0 when it fits. */
  excess: number;
  /** Computes the positions. */
  place: () => Arrangement;
}

export function cardBody({ id }: DiagramNode, sizeClass: SizeClass, width: number, height: number): Body {
  return { parts: [{ id, level: LEVELS[sizeClass], nodes: [id], x: 0, y: 0, width, height }], width, height };
}

const FULL_TURN = 2 * Math.PI;

/**
 * The angle of each ring member in the scenario, clockwise from the top. Angles are measured from the centre of all
 * members, present or not, so that none moves when another joins. A ring whose members have different outside links
 * rotates with the lanes.
 */
export function ringAngles({ nodes, room, lanes, groups }: LayoutAttempt, { key, members }: Slot): number[] {
  const positions = nodes.filter(({ group }) => group === key).map(({ at }) => at);
  const mean = (values: readonly number[]): number =>
    values.reduce((all, value) => all + value, 0) / positions.length;
  const [middleX, middleY] = [mean(positions.map(([x]) => x)), mean(positions.map(([, y]) => y))];
  const isRotated = groups.sidedRings.has(key) && lanes.isTransposed !== room.isPhone;
  return members.map(({ at: [x, y] }) => {
    const [right, down] = isRotated ? [y - middleY, x - middleX] : [x - middleX, y - middleY];
    return (Math.atan2(right, -down) + FULL_TURN) % FULL_TURN;
  });
}
