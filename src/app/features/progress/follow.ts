import { requestPersistence } from '../../state/storage/persistence';
import { useLesson } from '../../state/lesson/store';
import { doneLabs, keepPlace, tick } from './store';

const THIRD_LESSON_STEP = 2;
/** A visitor who only looks around gets no prompt from the browser. */
const LABS_OF_A_LEARNER = 3;

/**
 * Remembers an open lab as the place to go on, and ticks it when its third lesson step is played.
 * @param isPlace false where the lab only serves a talk or an interview
 * @returns a function that ends this
 */
export function followProgress(labId: string, isPlace: boolean): () => void {
  if (isPlace) keepPlace({ lab: labId, atMs: Date.now() });
  return useLesson.subscribe(({ last }, before) => {
    if (last === before.last || last?.index !== THIRD_LESSON_STEP) return;
    tick([labId]);
    if (doneLabs().length >= LABS_OF_A_LEARNER) requestPersistence();
  });
}
