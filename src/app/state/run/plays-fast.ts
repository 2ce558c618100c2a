/** Whether states that last a fraction of a second at the lab's pace pass too quickly to be read. */
import type { LabState } from './store';

/** Up to this share of the lab's pace, a run is in slow motion. */
const SLOW_MOTION = 0.25;

export function playsFast({ life, speed, spec }: LabState): boolean {
  return life === 'running' && speed > SLOW_MOTION * (spec?.scenario.pace ?? 1);
}
