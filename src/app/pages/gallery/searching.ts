/** What the front page loads when somebody searches. */
import { bestExercise } from '../../features/search/exercises';
import { searchLabs } from '../../features/search/search';

export { Found } from './found';
export { searchLabs };

/** The page that Enter opens. */
export function bestPath(text: string): string | undefined {
  const hits = searchLabs(text);
  return bestExercise(text, hits.length)?.path ?? (hits[0] && `/${hits[0].lab.id}`);
}
