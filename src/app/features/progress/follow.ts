/** Records the user's progress while a lab is open. */
import { requestPersistence } from '../../state/storage/persistence';
import { useLesson } from '../../state/lesson/store';
import { doneLabs, keepPlace, tick } from './store';

const THIRD_LESSON_STEP = 2;
/** Persistent storage is requested only after this many labs, so that a casual visitor gets no browser prompt. */
const LABS_OF_A_LEARNER = 3;

/**
 * Records the lab as the last visited one, and marks it completed when its third lesson step is played.
 * @param isResumable false when the lab is open only for a presentation or an interview
 * @returns a function that stops tracking
 */
export function followProgress(labId: string, isPlace: boolean): () => void {
  if (isPlace) keepPlace({ lab: labId, atMs: Date.now() });
  return useLesson.subscribe(({ last }, before) => {
    if (last === before.last || last?.index !== THIRD_LESSON_STEP) return;
    tick([labId]);
    if (doneLabs().length >= LABS_OF_A_LEARNER) requestPersistence();
  });
}
