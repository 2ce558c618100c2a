import { TITLES } from '../../exercises/titles';
import { labEntries } from '../../labs/index';
import { CODE_LAB, type Scenario } from '../../scenario/types';

/** The title of a lab or an exercise. An own system has that of its scenario. */
export function labTitle(labId: string, scenario?: Scenario | null): string {
  const known = labEntries.find(({ id }) => id === labId) ?? TITLES.find(({ id }) => CODE_LAB + id === labId);
  return known?.title ?? scenario?.title ?? labId;
}
