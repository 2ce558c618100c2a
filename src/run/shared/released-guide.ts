/** The guides of labs as they were released, so that a result is judged by the questions that its student saw. */
import { loadReleasedGuides } from '../../labs/guides';
import type { OwnGuide } from '../../scenario/formats/guides/guide-file';
import { migrateGuide } from '../../scenario/formats/migrations/stored-runs';

/** A released guide with the revision of its lab; null when none had this mark. */
export async function loadReleasedGuide(lab: string, id: string, mark: string): Promise<OwnGuide | null> {
  const guides = await loadReleasedGuides();
  const key = `${lab}/${id}/${mark}`;
  return Object.hasOwn(guides, key) ? migrateGuide({ ...guides[key], lab, scenario: null }) : null;
}
