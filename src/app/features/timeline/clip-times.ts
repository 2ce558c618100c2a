/** Computes the new start and end of a clip (an input on the timeline) that the user moves or resizes. Pure. */
import { clamp } from '../../../kernel/shared/numbers';
import type { Clip } from '../../../protocol/messages';

/** The start and end of a clip. `untilUs` is null for an open-ended clip. */
export interface Span {
  atUs: number;
  untilUs: number | null;
}

/** The part of a clip that is moved. */
export type ClipPart = 'whole' | 'start' | 'end';

/** The minimum length of a clip. */
const MIN_LENGTH_US = 10_000;

/**
 * The times of a clip after a part of it was moved by a time.
 * @param headUs the provisional end of open clips
 * @param rangeUs the latest possible end
 * @returns null when nothing changes
 */
export function movedSpan(
  clip: Clip,
  part: ClipPart,
  byUs: number,
  headUs: number,
  rangeUs: number,
): Span | null {
  const { atUs, untilUs } = clip.input;
  const by = Math.round(byUs);
  const span =
    part === 'whole'
      ? movedWhole(clip.input, by, rangeUs)
      : part === 'start'
        ? { atUs: clamp(atUs + by, 0, (clip.endsAtUs ?? rangeUs) - MIN_LENGTH_US), untilUs }
        : movedEnd(clip, by, headUs, rangeUs);
  return span.atUs === atUs && span.untilUs === untilUs ? null : span;
}

function movedWhole({ atUs, untilUs }: Span, by: number, rangeUs: number): Span {
  const at = clamp(atUs + by, 0, Math.max(atUs, rangeUs));
  return { atUs: at, untilUs: untilUs === null ? null : untilUs + at - atUs };
}

function movedEnd(clip: Clip, by: number, headUs: number, rangeUs: number): Span {
  const { atUs, untilUs } = clip.input;
  if (!clip.lasts) return { atUs, untilUs };
  const end = clip.endsAtUs ?? Math.max(headUs, atUs);
  // If another input ends the clip, its end cannot be moved to a later time.
  const latest = clip.closedEarly ? end : Math.max(end, rangeUs);
  const to = clamp(end + by, atUs + MIN_LENGTH_US, latest);
  return clip.closedEarly && to === end ? { atUs, untilUs } : { atUs, untilUs: to };
}
