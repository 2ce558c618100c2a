/** Looks up a lab by its id: its title, whether it exists, and whether it is a regular lab. */
import { TITLES } from '../../../exercises/shared/titles';
import { guideIds } from '../../../labs/guides';
import { labEntries } from '../../../labs/index';
import { CODE_LAB, OWN_LAB, type Scenario } from '../../../scenario/system/types';
import { useShare } from '../../state/share';

/** False for a user-built system, an exercise and an outage, which have no story, presentation or source to read. */
export const isRegularLab = ({ labId }: { labId: string }): boolean =>
  labId !== OWN_LAB && !labId.includes('/');

/** Every lab and every outage has a tour, so an id without guides is unknown. */
export const isKnownLab = (id: string): boolean => guideIds(id).length > 0;

/** The title of a lab or an exercise. A user-built system and the open outage use the title of their scenario. */
export function labTitle(labId: string, scenario?: Scenario | null): string {
  const known = labEntries.find(({ id }) => id === labId) ?? TITLES.find(({ id }) => CODE_LAB + id === labId);
  const { home } = useShare.getState();
  return (known ?? scenario ?? (home?.id === labId ? home.lab.scenario : null))?.title ?? labId;
}
