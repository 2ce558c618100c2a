import { labEntries } from '../../labs/index';
import type { Scenario } from '../../scenario/types';

/** The title of a lab. An own system has that of its scenario. */
export function labTitle(labId: string, scenario?: Scenario | null): string {
  return labEntries.find(({ id }) => id === labId)?.title ?? scenario?.title ?? labId;
}
