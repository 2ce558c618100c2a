import { labEntries } from '../labs/index';
import { wordsOf } from '../labs/keywords';
import type { LabInfo } from './types';

/** Every lab, with the words by which a search finds it. */
export function listLabs(): LabInfo[] {
  return labEntries.map((lab) => ({ ...lab, ...wordsOf(lab.id) }));
}
