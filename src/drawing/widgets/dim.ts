/** Turns a drawing grey, for a node that is down. Pure. */
import type { Ink, Mark } from './marks';

const BACKGROUNDS: readonly Ink[] = ['ground', 'panel', 'raised', 'hover', 'line', 'line2'];
/** The colours of faults and damage. */
export const ALARM_INKS: readonly Ink[] = ['bad', 'bad2', 'warn', 'warn2', 'you', 'youbg'];

/** @param kept the colours that stay */
export function dimmed(marks: readonly Mark[], kept: readonly Ink[] = []): Mark[] {
  const greyed = (ink: Ink | undefined, grey: Ink): Ink | undefined =>
    ink && !BACKGROUNDS.includes(ink) && !kept.includes(ink) ? grey : ink;
  // Text in a background colour stands on the last filled shape, and is readable there only if that keeps its colour.
  let isOnKeptFill = false;
  const dim = (mark: Mark): Mark => {
    if (mark.is === 'group') return { ...mark, marks: mark.marks.map(dim) };
    if (mark.is === 'dots') return { ...mark, fill: greyed(mark.fill, 'link') ?? 'link' };
    if (mark.is === 'shape') {
      if (mark.fill) isOnKeptFill = kept.includes(mark.fill);
      return { ...mark, fill: greyed(mark.fill, 'line'), stroke: greyed(mark.stroke, 'link') };
    }
    const { ink = 'ink2' } = mark;
    const isInverse = ink === 'on-acc' || BACKGROUNDS.includes(ink);
    if (isInverse) return isOnKeptFill ? mark : { ...mark, ink: 'ink2' };
    return kept.includes(ink) ? mark : { ...mark, ink: 'ink3' };
  };
  return marks.map(dim);
}
