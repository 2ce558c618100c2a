/** Describes where the current run and a comparison run first differ, and decides when to search for that again. */
import { capitalize } from '../../../scenario/text/wording';
import type { Divergence, DifferingEvents } from '../../../protocol/messages';
import { formatMoment } from '../../../drawing/text/format';
import { useLab, type LabState, type DivergenceSearch } from './store';

/** The search is repeated only when the run has advanced by more than this. */
const MIN_PROGRESS_US = 500_000;

/**
 * Tells whether to search again. As long as the difference has had no effect, the searches become less frequent while
 * the run continues.
 * @param fromUs the time up to which the two runs are identical
 */
export function shouldCompareAgain({ divergence, searchedUs }: DivergenceSearch, fromUs: number): boolean {
  const { headUs, life } = useLab.getState();
  if (!divergence || divergence.effect || headUs <= searchedUs) return false;
  return life === 'paused' || headUs - searchedUs > Math.max(MIN_PROGRESS_US, searchedUs - fromUs);
}

/** The time at which the current run diverges from the compared branch, or otherwise from the pinned run. */
export function divergenceUs({ overlay, baseline }: LabState): number | undefined {
  const divergence = (overlay ?? baseline)?.divergence;
  return (divergence?.effect ?? divergence?.first)?.atUs;
}

/** The first divergence of two runs in sentences. */
export function describeDivergence(
  { first, effect }: Divergence,
  ownName: string,
  otherName: string,
): string[] {
  if (!first) return [capitalize(`${ownName} and ${otherName} are the same as far as both have been run.`)];
  const lines = [
    `They differ from ${formatMoment(first.atUs)} on: ${describeBothRuns(first, ownName, otherName)}.`,
  ];
  if (!effect) lines.push('This has had no effect so far.');
  else if (effect.atUs !== first.atUs || effect.here !== first.here || effect.there !== first.there) {
    lines.push(
      `The first consequence, at ${formatMoment(effect.atUs)}: ${describeBothRuns(effect, ownName, otherName)}.`,
    );
  }
  return lines;
}

function describeBothRuns(
  { both, here, there }: DifferingEvents,
  ownName: string,
  otherName: string,
): string {
  const absent = both === undefined ? 'nothing happens at that time' : 'that does not follow';
  const sides = [`in ${ownName} ${here ?? absent}`, `in ${otherName} ${there ?? absent}`];
  const text = (here === null ? sides.reverse() : sides).join('; ');
  return both === undefined ? text : `in both, ${both}. Then ${text}`;
}
