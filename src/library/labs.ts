import { labEntries } from '../labs/index';
import { wordsOf } from '../labs/keywords';
import type { Lesson } from '../scenario/lab/lesson';
import type { LabInfo } from './types';

/** Every lab, with its variants and the words by which a search finds it. */
export function listLabs(lessonOf: (labId: string) => Lesson | null): LabInfo[] {
  return labEntries.map((lab) => ({
    ...lab,
    ...wordsOf(lab.id),
    variants: (lessonOf(lab.id)?.variants?.list ?? []).map(({ id, title }) => ({ id, title })),
  }));
}
