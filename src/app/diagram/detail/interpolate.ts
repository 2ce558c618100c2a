/** Interpolates between two drawings, to animate the marks of a widget. Pure. */
import { boxesOverlap, type Box } from '../../../drawing/geometry';
import { inflateBox, unionOfBoxes } from '../../../drawing/layout/boxes';
import { boundsOf } from '../../../drawing/stills/part';
import { flattenMarks, type Group, type Mark } from '../../../drawing/widgets/marks';

/** A group or a text, with its box at the start and at the end of a glide. */
interface Move {
  mark: Mark;
  from: Box;
  to: Box;
  hasText: boolean;
}

/** Boxes that only touch cover nothing. In pixels. */
const TOLERANCE = 1;

function groupsOf(marks: readonly Mark[]): Map<Group['key'], Group> {
  return new Map(marks.flatMap((mark) => (mark.is === 'group' ? [[mark.key, mark] as const] : [])));
}

function moveOf(mark: Mark, previous: Group | undefined): Move {
  const to = inflateBox(boundsOf([mark]), -TOLERANCE);
  const isMoved = mark.is === 'group' && previous && (previous.x !== mark.x || previous.y !== mark.y);
  const from = isMoved ? { ...to, x: to.x + previous.x - mark.x, y: to.y + previous.y - mark.y } : to;
  return { mark, from, to, hasText: flattenMarks([mark]).some(({ is }) => is === 'text') };
}

/** Whether one passes over the other, as seen from the other. An overlap at the end is part of the drawing. */
function coversText(one: Move, other: Move): boolean {
  if (one === other || !(one.hasText || other.hasText) || boxesOverlap(one.to, other.to)) return false;
  const x = one.from.x + other.to.x - other.from.x;
  const y = one.from.y + other.to.y - other.from.y;
  return boxesOverlap(unionOfBoxes({ ...one.from, x, y }, one.to), other.to);
}

/** The new marks, with each group at its previous position. A group that would cover text on its way jumps instead. */
export function glideStart(before: readonly Mark[], after: readonly Mark[]): readonly Mark[] {
  const previousGroups = groupsOf(before);
  if (previousGroups.size === 0) return after;
  const previousOf = (mark: Mark): Group | undefined =>
    mark.is === 'group' ? previousGroups.get(mark.key) : undefined;
  const moves = after
    .filter(({ is }) => is === 'group' || is === 'text')
    .map((mark) => moveOf(mark, previousOf(mark)));
  const isBlocked = (one: Move): boolean =>
    one.from !== one.to && moves.some((other) => coversText(one, other));
  // A group that has jumped can be in the way of the next.
  for (let move = moves.find(isBlocked); move; move = moves.find(isBlocked)) move.from = move.to;
  const gliding = new Set(moves.filter(({ from, to }) => from !== to).map(({ mark }) => mark));
  return after.map((mark) => {
    const previous = previousOf(mark);
    if (!previous || mark.is !== 'group') return mark;
    const { x, y } = gliding.has(mark) ? previous : mark;
    return { ...mark, x, y, marks: glideStart(previous.marks, mark.marks) };
  });
}

/**
 * The new marks, with each group part of the way from its previous position.
 * @param progress the progress, from 0 to 1
 * @returns `after` itself when nothing moves
 */
export function interpolateMarks(
  before: readonly Mark[],
  after: readonly Mark[],
  progress: number,
): readonly Mark[] {
  if (progress >= 1) return after;
  const previousGroups = groupsOf(before);
  const marks = after.map((mark) => {
    const previous = mark.is === 'group' && previousGroups.get(mark.key);
    if (!previous) return mark;
    const inner = interpolateMarks(previous.marks, mark.marks, progress);
    if (previous.x === mark.x && previous.y === mark.y && inner === mark.marks) return mark;
    return {
      ...mark,
      x: previous.x + (mark.x - previous.x) * progress,
      y: previous.y + (mark.y - previous.y) * progress,
      marks: inner,
    };
  });
  return marks.every((mark, i) => mark === after[i]) ? after : marks;
}
