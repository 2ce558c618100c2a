/** A copy of a guest's memory. Most pages equal those of the image before it, and are shared with that one. */
import type { Paged } from '../../../kernel/index';

export const PAGE_WORDS = 1_024;

/** @param words whole pages */
export function imageOf(words: Int32Array, before?: Paged): Paged {
  const $pages = Array.from({ length: words.length / PAGE_WORDS }, (_, i) => {
    const [old, from] = [before?.$pages.at(i), i * PAGE_WORDS];
    return old && isAt(old, words, from) ? old : words.slice(from, from + PAGE_WORDS);
  });
  return { $shared: true, $pages };
}

function isAt(page: Int32Array, words: Int32Array, from: number): boolean {
  for (let i = 0; i < PAGE_WORDS; i++) if (page[i] !== words[from + i]) return false;
  return true;
}
