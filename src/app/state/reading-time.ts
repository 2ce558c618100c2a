/** How long a text must stay on screen. */
import type { Narration } from '../../protocol/messages';
import { wordCount } from '../../run/shared/narration-parts';

/** People read four words a second, and need a moment to notice a new sentence. */
const MS_PER_WORD = 250;
const NOTICE_MS = 250;

export function readingMs({ parts }: Pick<Narration, 'parts'>): number {
  return NOTICE_MS + MS_PER_WORD * wordCount(parts);
}
