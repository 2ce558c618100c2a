/** Builds sentences as lists of parts: plain text, and links to the things that it names. */
import type { BriefSentence } from '../narration/narration';

/** What a part of the narration refers to. The page highlights it when the pointer is over the part. */
export type NarrationLink =
  | { node: string }
  /** The number of the event at which *Why?* starts. */
  | { event: number }
  /** The requests that were sent between two times: by the clients in `from`, or else by all. */
  | { asked: readonly [fromUs: number, toUs: number]; from?: readonly string[] };

export interface NarrationPart {
  text: string;
  link?: NarrationLink;
  /**
   * Styles a number of a lesson step: from the run that it is compared with, or from this one, perhaps as an impact.
   */
  mark?: 'before' | 'now' | 'harm' | 'cost';
  /** The text while the run plays, if `text` has a running number. */
  brief?: string;
}

/** About as many characters as fit into the narration's three lines. */
export const MAX_LENGTH = 205;
/** While the run plays, a sentence has at most this many words. */
export const MAX_WORDS = 22;

type Piece = string | number | NarrationPart | readonly NarrationPart[];

/** A part that links to a node, an event or requests. */
export function link(text: string, to: NarrationLink): NarrationPart {
  return { text, link: to };
}

/** A link to a node, labelled with its id. */
export function node(id: string): NarrationPart {
  return link(id, { node: id });
}

function merge(a: NarrationPart, b: NarrationPart): NarrationPart {
  const [text, brief] = [a.text + b.text, (a.brief ?? a.text) + (b.brief ?? b.text)];
  return brief === text ? { text } : { text, brief };
}

/** Words with a running number, and what takes their place while the run plays. */
export function running(text: string, brief = ''): NarrationPart {
  return { text, brief };
}

/** Parses what `abridged` has marked in a text: `{3 orders|orders} wait`. */
export function parseAbridged(text: string): NarrationPart[] {
  return text.split(/(\{[^{}|]*\|[^{}|]*\})/).map((piece, i) => {
    if (i % 2 === 0) return { text: piece };
    const [exact, brief] = piece.slice(1, -1).split('|');
    return { text: exact, brief };
  });
}

/** A template tag that builds a sentence from text and parts. Adjacent parts without a link are merged. */
export function say(texts: readonly string[], ...pieces: readonly Piece[]): NarrationPart[] {
  const parts: NarrationPart[] = [];
  const add = (part: NarrationPart): void => {
    const last = parts.at(-1);
    if (part.text === '') return;
    if (last && !last.link && !part.link) parts[parts.length - 1] = merge(last, part);
    else parts.push(part);
  };
  for (const [i, text] of texts.entries()) {
    add({ text });
    if (i >= pieces.length) continue;
    const piece = pieces[i];
    if (typeof piece === 'string' || typeof piece === 'number') add({ text: String(piece) });
    else for (const part of 'text' in piece ? [piece] : piece) add(part);
  }
  return parts;
}

/** Fills a template such as `{me} stopped asking {it}` with node links. A missing name is dropped with its space. */
export function fillTemplate(
  sentence: string,
  names: Readonly<Record<string, string | readonly string[]>>,
): NarrationPart[] {
  const pieces = sentence.split(/( ?\{\w+\})/).map((piece): NarrationPart[] => {
    const name = /^( ?)\{(\w+)\}$/.exec(piece);
    if (!name) return parseAbridged(piece);
    const ids = [names[name[2]] ?? ''].flat().filter((id) => id !== '');
    return ids.length === 0 ? [] : [{ text: name[1] }, ...nodes(ids)];
  });
  return say(['', ''], pieces.flat());
}

/** Parses a sentence with node ids in braces: `{c1} waits`. Full-width braces stand for literal ones. */
export function withLinks(sentence: string): NarrationPart[] {
  const toText = (text: string): string => text.replaceAll('\uff5b', '{').replaceAll('\uff5d', '}');
  return parseAbridged(sentence)
    .flatMap((part) =>
      part.brief === undefined
        ? part.text.split(/[{}]/).map((text, i) => (i % 2 === 1 ? node(text) : { text: toText(text) }))
        : part,
    )
    .filter(({ text }) => text !== '');
}

/** A list of node links: `s1, s2 and s3`. */
export function nodes(ids: readonly string[]): NarrationPart[] {
  return ids.reduce<NarrationPart[]>((row, id, i) => {
    if (i === 0) return [node(id)];
    return say`${row}${i === ids.length - 1 ? ' and ' : ', '}${node(id)}`;
  }, []);
}

/** Capitalises a sentence, unless it begins with the name of a node. */
export function capitalizeSentence(parts: readonly NarrationPart[]): NarrationPart[] {
  const [first, ...rest] = parts;
  if (parts.length === 0 || (first.link && 'node' in first.link) || /^[a-z]\d/.test(first.text))
    return [...parts];
  return [{ ...first, text: first.text.charAt(0).toUpperCase() + first.text.slice(1) }, ...rest];
}

export function joinSentences(sentences: readonly (readonly NarrationPart[])[]): NarrationPart[] {
  return sentences.reduce<NarrationPart[]>((text, parts, i) => say`${text}${i > 0 ? ' ' : ''}${parts}`, []);
}

/** The plain text of a sentence. */
export function textOf(parts: readonly NarrationPart[]): string {
  return parts.map(({ text }) => text).join('');
}

export function wordCount(parts: readonly NarrationPart[]): number {
  return textOf(parts).split(' ').length;
}

/** The first characters of a sentence. */
export function truncate(parts: readonly NarrationPart[], length: number): NarrationPart[] {
  return parts
    .map((part, i) => ({
      ...part,
      text: part.text.slice(0, Math.max(0, length - textOf(parts.slice(0, i)).length)),
    }))
    .filter(({ text }) => text !== '');
}

/** A text with its running numbers. */
export function exactForm(parts: readonly NarrationPart[]): NarrationPart[] {
  return parts.map(({ brief: _brief, ...part }) => part);
}

/** The abridged first sentence of a text, without its full stop, and without clauses beyond the limit of words. */
export function briefForm(parts: readonly NarrationPart[]): NarrationPart[] {
  const words = say`${parts.map(({ brief, ...part }) => ({ ...part, text: brief ?? part.text }))}`;
  const [sentence] = textOf(words).split(/\.(?: |$)/);
  const ends = [...sentence.matchAll(/[:;,] |$/g)].map(({ index }) => index);
  const end = ends.findLast((at) => sentence.slice(0, at).split(' ').length <= MAX_WORDS);
  return truncate(words, end ?? sentence.length);
}

/** A brief sentence that tells what has happened. */
export function event(parts: readonly NarrationPart[]): BriefSentence {
  return { parts: briefForm(parts), mayStay: true };
}

/** A brief sentence about the present. */
export function claim(parts: readonly NarrationPart[]): BriefSentence {
  return { parts: briefForm(parts) };
}
