/** The lesson steps of all labs, found by their folders and loaded when they are played. */
import type { Lesson } from '../scenario/lab/lesson';

const files = import.meta.glob<Lesson>('./*/lesson.ts', { import: 'lesson' });

/** Loads the lesson steps of a lab; null when it has none. */
export function loadLesson(id: string): Promise<Lesson> | null {
  const path = `./${id}/lesson.ts`;
  return Object.hasOwn(files, path) ? files[path]() : null;
}
