/** Interpolates between two drawings, to animate the marks of a widget. Pure. */
import type { Group, Mark } from '../../../drawing/widgets/marks';

function groupsOf(marks: readonly Mark[]): Map<Group['key'], Group> {
  return new Map(marks.flatMap((mark) => (mark.is === 'group' ? [[mark.key, mark] as const] : [])));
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
