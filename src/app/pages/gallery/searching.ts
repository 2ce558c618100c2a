/** The search code of the front page, which is loaded on demand. */
import { OUTAGE_LAB } from '../../../scenario/system/types';
import { bestExercise } from '../../features/search/exercises';
import { bestOutage } from '../../features/search/outages';
import { searchLabs } from '../../features/search/search';

export { SearchResults } from './search-results';
export { searchLabs };

/** The page that Enter opens. */
export function bestPath(text: string): string | undefined {
  const hits = searchLabs(text);
  const outage = bestOutage(text, hits.length);
  if (outage) return `/${OUTAGE_LAB}${outage.id}`;
  return bestExercise(text, hits.length)?.path ?? hits[0]?.target.path;
}
