import { beatsOf } from '../../../scenario/beats';
import type { Opening } from '../../../scenario/types';
import { useBeatPlace } from './store';

/** The picture that the beats have in place of the lab's. That of a beat stays after an act of the user. */
export function useBeatOpening(): Opening | undefined {
  const { beats, isOffered, isCalm, staged, next, seen } = useBeatPlace();
  if (!beats || !isOffered) return undefined;
  const beat = isCalm || seen.length === 0 ? undefined : beatsOf(beats)[staged?.index ?? next];
  return beat?.words?.picture?.opening ?? beats.picture?.opening;
}
