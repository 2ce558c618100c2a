/** Searches the headings of the manual. Pure. */
import { isStopWord, termOf, wordsIn } from '../search/terms';

interface Heading {
  title: string;
  /** The title of its page. */
  page: string;
}

/** A word matches in another form, or while it is still being typed. */
function contains(text: string, word: string): boolean {
  return wordsIn(text).some((other) => other.startsWith(word) || termOf(other) === termOf(word));
}

/**
 * The headings that have a word of the query, and all its other words in themselves or in their page's title. Those
 * with more of the words come first, and then the shorter ones.
 */
export function findHeadings<T extends Heading>(headings: readonly T[], query: string): T[] {
  const typed = wordsIn(query);
  const words = typed.every(isStopWord) ? typed : typed.filter((word) => !isStopWord(word));
  return headings
    .filter(({ title }) => words.some((word) => contains(title, word)))
    .filter(({ title, page }) => words.every((word) => contains(`${title} ${page}`, word)))
    .map((heading) => ({ heading, matches: typed.filter((word) => contains(heading.title, word)).length }))
    .sort((a, b) => b.matches - a.matches || a.heading.title.length - b.heading.title.length)
    .map(({ heading }) => heading);
}
