/** The terms of the field in `docs/glossary.md`, and where a text uses them. */
import { wordsOf, type Story, type StoryCell, type StoryNode } from './story';

/** A row of one of the glossary's tables. */
export interface Entry {
  /** The terms that the row explains. */
  names: readonly string[];
  meaning: StoryCell;
}

/** These also have other meanings, such as a follower in a social network. They count only where a story sets them in bold. */
const AMBIGUOUS = new Set([
  ...'acknowledged ballot committed compensation deadline epoch follower hit jitter leader'.split(' '),
  ...'miss offset partition primary probe projection replica span term'.split(' '),
  'at least once',
  'at most once',
]);

export function entryOf([terms = [], meaning = []]: readonly StoryCell[]): Entry {
  const names = terms.flatMap((node) => (typeof node === 'string' ? [] : wordsOf([node])));
  return { names, meaning };
}

const rowsIn = (node: StoryNode): readonly (readonly StoryCell[])[] =>
  typeof node !== 'string' && node.tag === 'table' ? node.rows : [];

export function entriesOf(glossary: Story): Entry[] {
  return glossary.sections.flatMap(({ body }) => body.flatMap(rowsIn)).map(entryOf);
}

/** Splits a text into plain pieces and uses of terms. */
export type FindTerms = (text: string, isBold: boolean) => (string | { words: string; entry: Entry })[];

export function termFinder(glossary: Story): FindTerms {
  const entries = entriesOf(glossary);
  const byName = new Map(entries.flatMap((entry) => entry.names.map((name) => [name.toLowerCase(), entry])));
  // The longest first: a visibility timeout is not a timeout.
  const names = [...byName.keys()].sort((a, b) => b.length - a.length);
  const choice = names.map((name) => name.replace(/[^\w -]/g, '\\$&')).join('|');
  const pattern = new RegExp(`(?<![\\w-])((?:${choice})s?)(?![\\w-])`, 'i');
  return (text, isBold) =>
    text.split(pattern).map((words, index) => {
      if (index % 2 === 0) return words;
      const lower = words.toLowerCase();
      const name = byName.has(lower) ? lower : lower.slice(0, -1);
      const entry = byName.get(name);
      return entry && (isBold || !AMBIGUOUS.has(name)) ? { words, entry } : words;
    });
}
