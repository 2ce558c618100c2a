/** The full-text index of all entries. MiniSearch ranks their passages, and an entry counts as its best passage. */
import MiniSearch, { type SearchOptions } from 'minisearch';
import entries from 'virtual:search-entries';
import { ENTRY_TYPES, type SearchEntry } from './entry';
import { isStopWord, subjectOf, termOf, termsIn, wordsIn } from './terms';

export interface TextHit {
  entry: SearchEntry;
  passage: string;
  /** The terms of the index that matched, which differ from those typed after a typo or half a word. */
  terms: readonly string[];
}

export interface TextIndex {
  /** The best first. */
  search: (query: string) => TextHit[];
  /** The entries with exactly this title. */
  titled: (query: string) => SearchEntry[];
  hasTerm: (term: string) => boolean;
}

/** Few entries have keywords, so MiniSearch finds any list of them long, and scores a match low before the boost. */
const FIELD_BOOSTS = { title: 3, type: 2, keywords: 4, context: 2, passage: 1 };
/** A page or a definition ranks above a text that mentions it. Experiments repeat what their story says. */
const TYPE_BOOSTS: Partial<Record<SearchEntry['type'], number>> = {
  Page: 2,
  Outage: 1.5,
  Glossary: 1.5,
  Experiment: 0.5,
};
/** These pages use the same words as the others, but few visitors ask for them. */
const FOR_CONTRIBUTORS = /^docs\/(internals|architecture|changelog|contributing)\//;
const MAX_CANDIDATES = 200;
const MIN_RELATIVE_SCORE = 0.1;

const PASSAGES = entries.flatMap((entry) =>
  (entry.passages.length > 0 ? entry.passages : ['']).map((passage) => ({ entry, passage })),
);

const normalize = (title: string): string => wordsIn(title).join(' ');

const TITLES = entries
  .toSorted((a, b) => ENTRY_TYPES.indexOf(a.type) - ENTRY_TYPES.indexOf(b.type))
  .map((entry) => ({ entry, title: normalize(entry.title) }));

function titled(query: string): SearchEntry[] {
  const typed = normalize(query);
  return TITLES.filter(({ title }) => title === typed).map(({ entry }) => entry);
}

/** Only a term that no text has is taken for half a word or a typo. */
function searchOptions(hasTerm: TextIndex['hasTerm']): SearchOptions {
  return {
    boost: FIELD_BOOSTS,
    tokenize: (terms) => terms.split(' '),
    processTerm: (term) => term,
    prefix: (term) => !hasTerm(term) && term.length >= 3,
    fuzzy: (term) => !hasTerm(term) && /^\D{5,30}$/.test(term) && (term.length >= 9 ? 2 : 1),
  };
}

/** The index has only stems, and no stop words. A passage that has the words as they were typed ranks higher. */
function boostOf({ entry, passage }: Omit<TextHit, 'terms'>, typed: readonly string[]): number {
  const { type, title, context, keywords, href } = entry;
  const words = new Set(wordsIn([type, title, context, keywords, passage].join(' ')));
  const literalShare = typed.filter((word) => words.has(word)).length / typed.length;
  return (0.2 + literalShare) * (TYPE_BOOSTS[type] ?? 1) * (FOR_CONTRIBUTORS.test(href) ? 0.4 : 1);
}

function search(index: MiniSearch, hasTerm: TextIndex['hasTerm'], query: string): TextHit[] {
  const wanted = [...new Set(termsIn(subjectOf(query)))];
  const all = index.search(wanted.join(' '));
  const mostlyMatched = all.filter(({ queryTerms }) => queryTerms.length > wanted.length / 2);
  // A sentence has words that its answer lacks, but `crash s9` must not find every crash.
  const takesAny = wanted.length > 3 || (mostlyMatched.length === 0 && wanted.every(hasTerm));
  const typed = wordsIn(query);
  const scored = (takesAny ? all : mostlyMatched)
    .slice(0, MAX_CANDIDATES)
    .flatMap(({ id, score, terms }) => {
      const found = PASSAGES[id as number];
      return found ? { ...found, terms, score: score * boostOf(found, typed) } : [];
    })
    .sort((a, b) => b.score - a.score);
  const minScore = (scored[0]?.score ?? 0) * MIN_RELATIVE_SCORE;
  return scored.filter(
    (hit) => hit.score >= minScore && scored.find(({ entry }) => entry === hit.entry) === hit,
  );
}

/** Indexes in small batches, so that typing and a playing lab stay smooth. */
export async function buildTextIndex(): Promise<TextIndex> {
  const termByWord = new Map<string, string>();
  const knownTerms = new Set<string>();
  const hasTerm = (term: string): boolean => knownTerms.has(term);
  const index = new MiniSearch({
    fields: Object.keys(FIELD_BOOSTS),
    tokenize: (text) => wordsIn(text).filter((word) => !isStopWord(word)),
    processTerm(word) {
      const term = termByWord.get(word) ?? termOf(word);
      termByWord.set(word, term);
      knownTerms.add(term);
      return term;
    },
    searchOptions: searchOptions(hasTerm),
  });
  const documents = PASSAGES.map(({ entry, passage }, id) => ({ ...entry, id, passage }));
  await index.addAllAsync(documents, { chunkSize: 250 });
  return { search: (query) => search(index, hasTerm, query), titled, hasTerm };
}
