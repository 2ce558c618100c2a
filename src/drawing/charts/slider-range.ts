/** Computes the range, steps and marks of the timeline. */
import type { Clip, Mark } from '../../protocol/messages';

const MIN_RANGE_US = 20_000_000;
/** Marks that are closer than this share of the timeline are drawn as one. */
const MIN_MARK_SPACING = 1 / 240;

/**
 * The range of the timeline, from 0 to somewhat after the end of the run. It grows in steps, so that the timeline
 * does not move all the time.
 */
export function rangeOf(headUs: number, minUs = MIN_RANGE_US): number {
  let range = minUs;
  while (range < headUs * 1.02) range *= 1.5;
  return range;
}

/** The time for one press of an arrow key, about 1/200 of the timeline. */
export function stepOf(rangeUs: number): number {
  return Math.max(10_000, Math.round(rangeUs / 200));
}

/**
 * Tells whether an input is shown as a moment and not as a bar. This applies to inputs without a duration and to
 * permanent changes of a knob.
 */
export function isMoment({ input, endsAtUs }: Clip): boolean {
  return (input.action === 'set' && input.untilUs === null) || endsAtUs === input.atUs;
}

/** Drops routine marks and merges those that would overlap on the timeline, keeping the most severe. */
export function thinMarks(marks: readonly Mark[], rangeUs: number): Mark[] {
  const thinned: Mark[] = [];
  for (const mark of marks) {
    if (mark.kind === 'note' || mark.kind === 'epoch' || mark.moved?.change.routine) continue;
    const last = thinned[thinned.length - 1];
    if (!last || mark.atUs - last.atUs > rangeUs * MIN_MARK_SPACING) thinned.push(mark);
    else if (severity(mark) > severity(last)) thinned[thinned.length - 1] = mark;
  }
  return thinned;
}

function severity(mark: Mark): number {
  return { note: 0, epoch: 0, mode: 1, life: 2, broken: 3 }[mark.kind];
}
