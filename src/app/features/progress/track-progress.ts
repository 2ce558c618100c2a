/** Records the user's progress while a lab is open. */
import { requestPersistence } from '../../state/storage/persistence';
import { useLesson } from '../../state/lesson/store';
import { doneLabs, saveLastVisit, markCompleted } from './store';

const THIRD_LESSON_STEP = 2;
/** Persistent storage is requested only after this many labs, so that a casual visitor gets no browser prompt. */
const MIN_LABS_FOR_PERSISTENCE = 3;

/**
 * Records the lab as the last visited one, and marks it completed when its third lesson step is played.
 * @param isResumable false when the lab is open only for a presentation or an interview
 * @returns a function that stops tracking
 */
export function trackProgress(labId: string, isResumable: boolean): () => void {
  if (isResumable) saveLastVisit({ lab: labId, atMs: Date.now() });
  return useLesson.subscribe(({ last }, before) => {
    if (last === before.last || last?.index !== THIRD_LESSON_STEP) return;
    markCompleted([labId]);
    if (doneLabs().length >= MIN_LABS_FOR_PERSISTENCE) requestPersistence();
  });
}
