/** Searches the coding exercises. Pure. */
import { TITLES } from '../../../exercises/shared/titles';
import { isStopWord, wordsIn } from './terms';

const GENERAL_TERMS =
  'write your own code coding node exercises programming implement javascript typescript maelstrom glomers';

const PAGES = [
  { title: 'Write your own', path: '/code', words: wordsIn(`${GENERAL_TERMS} gossip`) },
  ...TITLES.map(({ id, title }, index) => ({
    title: `Exercise ${index + 1}: ${title}`,
    path: `/code/${id}`,
    words: wordsIn(`${id} ${title} ${index + 1}`),
  })),
];

/** The overview page if the query has only general terms; otherwise the exercises that match all its other words. */
export function searchExercises(text: string): { title: string; path: string }[] {
  const queryWords = wordsIn(text).filter((word) => !isStopWord(word));
  const isIn = (words: readonly string[], word: string): boolean =>
    words.some((one) => one === word || (word.length > 3 && one.startsWith(word)));
  const specificWords = queryWords.filter((word) => !isIn(wordsIn(GENERAL_TERMS), word));
  if (specificWords.length === 0) return queryWords.length > 0 ? PAGES.slice(0, 1) : [];
  return PAGES.filter(({ words }) => specificWords.every((word) => isIn(words, word)));
}

/** The page that Enter opens instead of a lab: when no lab matches, or when the query asks for an exercise. */
export function bestExercise(text: string, labHitCount: number): { title: string; path: string } | undefined {
  const wantsExercise = /\b(own|exerci|implement|javascript|typescript|maelstrom|glomers)/i.test(text);
  return wantsExercise || labHitCount === 0 ? searchExercises(text).at(0) : undefined;
}
