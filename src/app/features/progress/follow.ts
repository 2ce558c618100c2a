import { askToKeep } from '../../state/storage/persistence';
import { useBeats } from '../../state/beats/store';
import { doneLabs, keepPlace, tick } from './store';

const THIRD_BEAT = 2;
/** A visitor who only looks around gets no prompt from the browser. */
const LABS_OF_A_LEARNER = 3;

/**
 * Remembers an open lab as the place to go on, and ticks it when its third beat is played.
 * @param isPlace false where the lab only serves a talk or an interview
 * @returns a function that ends this
 */
export function followProgress(labId: string, isPlace: boolean): () => void {
  if (isPlace) keepPlace({ lab: labId, atMs: Date.now() });
  return useBeats.subscribe(({ last }, before) => {
    if (last === before.last || last?.index !== THIRD_BEAT) return;
    tick([labId]);
    if (doneLabs().length >= LABS_OF_A_LEARNER) askToKeep();
  });
}
