/** Computes the outlines ("walls") around the smaller side of a network partition, and the labels of faults. Pure. */
import { isFaultName, parseSides } from '../../kernel/shared/input';
import { US_PER_S } from '../../kernel/shared/time';
import type { Clip } from '../../protocol/messages';
import { FAULT_LABELS } from '../../scenario/text/input-label';
import { boxesOverlap, type Box } from '../geometry';
import type { Diagram } from './types';
import { inflateBox, unionOfBoxes } from './boxes';

export type Fault = Pick<Clip, 'input' | 'endsAtUs'>;

/** Candidate margins of a wall. The first that leaves an equal margin to other cards is used. */
const MARGINS = [14, 10, 6, 3];
/** Walls are clamped vertically: the drawing area ends just above the diagram, and buttons are just below it. */
const EDGE = 2;
/** The ids of the nodes that run user code: n1, n2 and so on. */
const PROGRAM_NODE_ID = /^n\d+$/;

/** The isolated node, or the smaller side of a partition. Empty for other faults. */
export function nodesCutOffBy({ action, target }: Fault['input']): string[] {
  if (action === 'isolate') return [target];
  const [a, b] = (action === 'partition' ? parseSides(target) : null) ?? [[], []];
  return b.length < a.length ? b : a;
}

/** A label suffix such as ` from n2 and n5`. It is needed when some node is on neither side, and so is not cut off. */
export function otherSideLabel(input: Fault['input'], { cards }: Diagram): string {
  const partitioned = input.action === 'partition' ? parseSides(input.target)?.flat() : undefined;
  const serverIds = cards.flatMap(({ nodes }) => nodes).filter((id) => PROGRAM_NODE_ID.test(id));
  if (!partitioned || serverIds.every((id) => partitioned.includes(id))) return '';
  const others = partitioned.filter((id) => !nodesCutOffBy(input).includes(id)).sort();
  return ` from ${others.length > 2 ? `${others.length} nodes` : others.join(' and ')}`;
}

/** The walls around these nodes. Cards share a wall where it encloses no other card. */
export function wallsAround(ids: readonly string[], { cards, height }: Diagram): Box[] {
  const others = cards.filter(({ nodes }) => !nodes.every((id) => ids.includes(id)));
  let boxes: Box[] = cards.filter((card) => !others.includes(card));
  const isFree = (box: Box, ...ignored: Box[]): boolean =>
    [...others, ...boxes].every((one) => ignored.includes(one) || !boxesOverlap(box, one));
  for (const card of [...boxes]) {
    const mergeable =
      boxes.includes(card) &&
      boxes.find((one) => one !== card && isFree(inflateBox(unionOfBoxes(one, card), 2), one, card));
    if (mergeable)
      boxes = [unionOfBoxes(mergeable, card), ...boxes.filter((one) => one !== mergeable && one !== card)];
  }
  return boxes.map((box) => {
    const wall = inflateBox(box, MARGINS.find((by) => isFree(inflateBox(box, 2 * by), box)) ?? 1.5);
    const y = Math.max(wall.y, Math.min(EDGE, box.y - EDGE));
    const bottom = Math.min(wall.y + wall.height, Math.max(height - 3 * EDGE, box.y + box.height + EDGE));
    return { ...wall, y, height: bottom - y };
  });
}

/** `partition, 3.00 to 3.40 s`, with as many digits as a short fault needs. */
export function faultLabel({ input: { action, atUs }, endsAtUs }: Fault, otherSide = ''): string {
  const name = (isFaultName(action) ? FAULT_LABELS[action].noun : action) + otherSide;
  const durationUs = (endsAtUs ?? Infinity) - atUs;
  const time = (us: number): string => (us / US_PER_S).toFixed(durationUs < 10_000 ? 3 : 2);
  return endsAtUs === null
    ? `${name}, since ${time(atUs)} s`
    : `${name}, ${time(atUs)} to ${time(endsAtUs)} s`;
}
