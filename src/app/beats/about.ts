import { beatsOf } from '../../scenario/beats';
import { NONE, useLab } from '../run/store';
import { beatOn, beatsFor } from './store';

/** Ids of the nodes and groups that the beat on screen is about. */
export function useBeatAbout(): readonly string[] {
  return useLab((state) => {
    const [beats, staged] = [beatsFor(state), beatOn(state)];
    return (beats && staged && beatsOf(beats)[staged.index]?.words?.about) ?? NONE;
  });
}
