/** Interpolates between two drawings, to animate the marks of a widget. Pure. */
import type { Group, Mark } from '../widgets/marks';

function groupsOf(marks: readonly Mark[]): Map<Group['key'], Group> {
  return new Map(marks.flatMap((mark) => (mark.is === 'group' ? [[mark.key, mark] as const] : [])));
}

/**
 * The new marks, with each group part of the way from its previous position.
 * @param share the progress, from 0 to 1
 * @returns `after` itself when nothing moves
 */
export function interpolateMarks(
  before: readonly Mark[],
  after: readonly Mark[],
  share: number,
): readonly Mark[] {
  if (share >= 1) return after;
  const known = groupsOf(before);
  const marks = after.map((mark) => {
    const old = mark.is === 'group' && known.get(mark.key);
    if (!old) return mark;
    const inner = interpolateMarks(old.marks, mark.marks, share);
    if (old.x === mark.x && old.y === mark.y && inner === mark.marks) return mark;
    return {
      ...mark,
      x: old.x + (mark.x - old.x) * share,
      y: old.y + (mark.y - old.y) * share,
      marks: inner,
    };
  });
  return marks.every((mark, i) => mark === after[i]) ? after : marks;
}
