/** Whether states that last a fraction of a second at the lab's pace pass too quickly to be read. */
import { speedOf } from '../lesson/pace';
import { currentSpan } from '../lesson/paced';
import type { LabState } from './store';

/** Up to this share of the lab's pace, such states last long enough. */
const READABLE_SHARE = 0.1;

export function playsFast(state: LabState): boolean {
  if (state.life !== 'running') return false;
  const span = currentSpan(state);
  return (span ? speedOf(span) : state.speed) > READABLE_SHARE * (state.spec?.scenario.pace ?? 1);
}
