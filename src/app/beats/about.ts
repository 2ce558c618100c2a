import { beatsOf } from '../../scenario/beats';
import { NONE, useLab } from '../run/store';
import { troubleOf } from './line';
import { beatOn, beatsFor } from './store';

/** Ids of the nodes and groups that the beat on screen is about. */
export function useBeatAbout(): readonly string[] {
  return useLab((state) => {
    const [beats, staged] = [beatsFor(state), beatOn(state)];
    return (beats && staged && beatsOf(beats)[staged.index]?.words?.about) ?? NONE;
  });
}

/** The trouble of the beat on screen in a few words, once it has hit one of these nodes or groups first; else empty. */
export function useBeatTrouble(ids: readonly string[]): string {
  return useLab((state) => {
    const [beats, staged] = [beatsFor(state), beatOn(state)];
    const first = staged?.now.inputs.at(0);
    if (!beats || !staged || !first || state.position.us < first.atUs) return '';
    return ids.includes(/^[\w-]+(?=$|\.)/.exec(first.target)?.[0] ?? '') ? troubleOf(beats, staged) : '';
  });
}
