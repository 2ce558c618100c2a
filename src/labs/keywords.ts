/** The search words of all labs, found by their folders. They are apart from the cards, which the first page needs. */
import type { LabWords } from '../scenario/lab/types';

const files = import.meta.glob<LabWords>('./*/keywords.ts', { eager: true, import: 'words' });

/** @throws Error when the lab has no file of words */
export function wordsOf(id: string): LabWords {
  const path = `./${id}/keywords.ts`;
  if (!Object.hasOwn(files, path)) throw new Error(`The lab ${id} needs a file keywords.ts.`);
  return files[path];
}
