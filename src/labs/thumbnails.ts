/** The thumbnails of all labs, found by their folders. They are apart from the cards, which the first page needs. */
import type { Drawing } from './thumbnail-pen';

const files = import.meta.glob<Drawing>('./*/thumbnail.ts', { eager: true, import: 'thumbnail' });

/** Empty when there is no lab with this id, or it has no thumbnail. */
export function thumbnailOf(id: string): Drawing {
  return files[`./${id}/thumbnail.ts`] ?? [];
}
