/** The height that the frame needs, for the page around it. */
import { create } from 'zustand';

/** A picture that fills its room says all from this height on. */
export const GOOD_HEIGHT = 400;
/** Charts give way where they would leave the picture less than this. */
export const USABLE_HEIGHT = 330;

/** It is 0 until the picture is there. */
export const useNeeded = create<{ width: number; height: number }>(() => ({ width: 0, height: 0 }));

/** Smaller changes would move the text of the page again and again. */
const STEP = 20;

/** At one width the frame only grows, so that it does not follow each line of words. */
export function need(width: number, exact: number): void {
  const height = Math.ceil(exact / STEP) * STEP;
  const known = useNeeded.getState();
  if (width !== known.width || height > known.height) useNeeded.setState({ width, height });
}
