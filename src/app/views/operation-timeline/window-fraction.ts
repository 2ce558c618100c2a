/** The position of a time in a window. Pure. */
import type { TimeWindow } from '../role-timeline/window';

/** The position from 0 at the start of the window to 1 at its end. */
export function fractionOfWindow(us: number, { fromUs, toUs }: TimeWindow): number {
  return (us - fromUs) / (toUs - fromUs);
}
