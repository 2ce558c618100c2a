/** The range of the timeline. */
import type { LabState } from '../../state/run/store';
import { rangeOf } from './range';

/** The range from 0 to after the longest branch and after every clip of the current one. */
export function timelineRange({ headUs, log, clips }: Pick<LabState, 'headUs' | 'log' | 'clips'>): number {
  const heads = (log?.branches ?? []).map((branch) => branch.headUs);
  const ends = clips.map(({ input, endsAtUs }) => endsAtUs ?? input.atUs);
  return rangeOf(Math.max(headUs, ...heads, ...ends));
}

/** The maximum number of branches that are drawn below the line. The list contains all of them. */
export const LINES_SHOWN = 3;

/** The number of branches that are drawn below the line. */
export function linesShown(log: LabState['log']): number {
  return Math.min(LINES_SHOWN, Math.max(0, (log?.branches.length ?? 1) - 1));
}
