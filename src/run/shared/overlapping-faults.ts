/** Faults that overlap are one incident, for the narration and for the charts. */
import { US_PER_S } from '../../kernel/shared/time';
import type { Clip } from './log';

/** A fault within this time of the end of another counts as overlapping, since the system has not settled yet. */
const SETTLES_US = 2 * US_PER_S;

/** The start of the chain of overlapping faults that reaches `atUs`, or else `atUs`. */
export function firstOverlappingUs(faults: readonly Clip[], atUs: number): number {
  return faults.reduceRight(
    (us, clip) => ((clip.endsAtUs ?? Infinity) + SETTLES_US >= us ? Math.min(us, clip.input.atUs) : us),
    atUs,
  );
}
