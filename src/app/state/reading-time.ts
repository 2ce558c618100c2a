/** How long a text must stay on screen. */
import type { NarrationPart } from '../../protocol/messages';

/** Four words a second. */
const MS_PER_WORD = 250;

export function readingMs(parts: readonly NarrationPart[]): number {
  const words = parts
    .map(({ text }) => text)
    .join('')
    .match(/\S+/g);
  return MS_PER_WORD * (words?.length ?? 0);
}
