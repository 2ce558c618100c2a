/**
 * Ranked full-text search of the labs, with prefix matching and typo tolerance. Used by the gallery, the lab menu and
 * the command palette. Pure.
 */
import { entriesOf, type LabEntry } from '../../../labs/index';
import { COURSE } from '../../../labs/routes';
import { wordsOf } from '../../../labs/keywords';
import { typosBetween } from '../../../patterns/reading/typos';
import { FAMILIES } from '../../../scenario/types';
import { ALIKE_WORDS, isFiller, termOf, wordsIn } from './terms';

export interface Hit {
  lab: LabEntry;
  score: number;
  /** The fraction of the query's words that the lab matches. */
  share: number;
  /** The product, symptom or keyword that matched best; null when the lab's own title or description did. */
  by: string | null;
}

interface Phrase {
  terms: readonly string[];
  weight: number;
  /** The text to show as the reason for a match; null if the gallery shows it anyway. */
  by: string | null;
}

/** The index terms that a query word may stand for, each with a confidence from 0 to 1. */
type Reading = ReadonlyMap<string, number>;

/** Longer queries are truncated. */
const MOST_WORDS = 60;
/** For a query of several words, hits below this fraction of the best score are dropped. */
const WEAK = 0.4;
const CERTAINTY = { beginning: 0.8, typo: 0.7 };

function phrasesOf({ id, title, question, summary, family }: LabEntry) {
  const { keywords, products, symptoms } = wordsOf(id);
  const own = (text: string, weight: number) => ({ text, weight, by: null });
  const listed = (texts: readonly string[], weight: number, less: number) =>
    texts.map((text, place) => ({ text, weight: weight - place * less, by: text }));
  return [
    own(title, 12),
    own(id, 12),
    own(question, 6),
    own(summary, 2),
    own(FAMILIES.find((one) => one.id === family)?.title ?? '', 2),
    ...listed(products, 7.5, 0.2),
    ...listed(symptoms, 7, 0.05),
    ...listed(keywords, 6, 0.05),
  ];
}

function buildIndex() {
  /** Maps every indexed word to its normalized term. */
  const words = new Map<string, string>();
  const labs = entriesOf(COURSE).map((lab) => {
    const phrases = phrasesOf(lab).map(({ text, weight, by }): Phrase => {
      const telling = wordsIn(text).filter((word) => !isFiller(word));
      for (const word of telling) words.set(word, termOf(word));
      return { terms: [...new Set(telling.map(termOf))], weight, by };
    });
    return { lab, phrases };
  });
  const labsWith = new Map<string, number>();
  for (const { phrases } of labs) {
    for (const term of new Set(phrases.flatMap(({ terms }) => terms)))
      labsWith.set(term, (labsWith.get(term) ?? 0) + 1);
  }
  for (const word of ALIKE_WORDS) if (labsWith.has(termOf(word))) words.set(word, termOf(word));
  /** Inverse document frequency: the fewer labs have a term, the more it weighs. */
  const rarity = new Map([...labsWith].map(([term, count]) => [term, Math.log(1 + labs.length / count)]));
  return { labs, words, rarity };
}

const INDEX = buildIndex();

const isKnown = (word: string): boolean => INDEX.rarity.has(termOf(word));
const exactly = (word: string): Reading => new Map([[termOf(word), 1]]);

function wordsLike(fits: (known: string) => boolean, certainty: number): Reading {
  return new Map([...INDEX.words].filter(([known]) => fits(known)).map(([, term]) => [term, certainty]));
}

/** Tries an exact match, a prefix, one typo, two words with the space missing, and two typos, in that order. */
function readingsOf(word: string, mayBeBegun: boolean): Reading[] {
  if (isKnown(word)) return [exactly(word)];
  const begun = wordsLike((known) => mayBeBegun && known.startsWith(word), CERTAINTY.beginning);
  if (begun.size > 0 || word.length < 4 || word.length > 30 || /^\d+$/.test(word)) return [begun];
  const fixed = (typos: number): Reading =>
    wordsLike(
      (known) =>
        (known[0] === word[0] || word.length > 6) &&
        Math.abs(known.length - word.length) <= typos &&
        typosBetween(word, known) <= typos,
      CERTAINTY.typo,
    );
  const near = fixed(1);
  if (near.size > 0) return [near];
  for (let at = 3; at <= word.length - 3; at++) {
    const halves = [word.slice(0, at), word.slice(at)];
    if (halves.every(isKnown)) return halves.map(exactly);
  }
  return [word.length >= 8 ? fixed(2) : near];
}

function read(text: string): Reading[] {
  const typed = wordsIn(text).slice(0, MOST_WORDS);
  const readings: Reading[] = [];
  for (let i = 0; i < typed.length; i++) {
    const [word = '', next = ''] = typed.slice(i, i + 2);
    // `zoo keeper` is one word.
    if (next !== '' && INDEX.words.has(word + next) && ![word, next].every(isKnown)) {
      readings.push(exactly(word + next));
      i++;
    } else if (!isFiller(word) || typed.length === 1) {
      readings.push(...readingsOf(word, next === '' || word.length >= 4));
    }
  }
  return [...new Map(readings.map((one, i) => [[...one.keys()].join() || i, one])).values()];
}

/** Scores a lab. Each query word counts in the phrase where it scores highest, and the best phrase adds a bonus. */
function hitOf(lab: LabEntry, phrases: readonly Phrase[], readings: readonly Reading[]): Hit {
  const ofWord = readings.map(() => 0);
  let best = { score: 0, by: null as string | null };
  for (const { terms, weight, by } of phrases) {
    const values = readings.map((reading) =>
      Math.max(0, ...terms.map((term) => (reading.get(term) ?? 0) * (INDEX.rarity.get(term) ?? 0) * weight)),
    );
    const found = values.filter((value) => value > 0).length;
    const whole = Math.min(1, found / terms.length);
    for (const [i, value] of values.entries())
      ofWord[i] = Math.max(ofWord[i] ?? 0, (value * (1 + whole)) / 2);
    const score = sum(values) * whole * Math.min(found, 2);
    if (score > best.score) best = { score, by };
  }
  const share = ofWord.filter((value) => value > 0).length / readings.length;
  return { lab, score: (sum(ofWord) + best.score) * Math.sqrt(share), share, by: best.by };
}

function sum(values: readonly number[]): number {
  return values.reduce((all, value) => all + value, 0);
}

/** The labs that match a name, a product, a symptom or a whole sentence, with the best first. */
export function searchLabs(text: string): Hit[] {
  const readings = read(text);
  const wanted = new Set(readings.flatMap((reading) => [...reading.keys()]));
  const isWanted = (term: string): boolean => wanted.has(term);
  const hits = INDEX.labs
    .map(({ lab, phrases }) =>
      hitOf(
        lab,
        phrases.filter(({ terms }) => terms.some(isWanted)),
        readings,
      ),
    )
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score);
  return readings.length > 1 ? hits.filter(({ score }) => score >= (hits[0]?.score ?? 0) * WEAK) : hits;
}
