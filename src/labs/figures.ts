/** The figures of the labs' essays, found by their files. */
import type { StoryFigure } from '../scenario/lab/story-figure';

const files = import.meta.glob<readonly StoryFigure[]>('./*/figures.ts', { import: 'figures' });

/** None for a lab without an essay. */
export async function loadFigures(labId: string): Promise<readonly StoryFigure[]> {
  const path = `./${labId}/figures.ts`;
  return Object.hasOwn(files, path) ? await files[path]() : [];
}
