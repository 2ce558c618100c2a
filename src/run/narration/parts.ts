/** Builds sentences as lists of parts: plain text, and links to the things that it names. */
import type { NarrationLink, NarrationPart } from './narration';

type Piece = string | number | NarrationPart | readonly NarrationPart[];

/** A part that links to a node, an event or requests. */
export function link(text: string, to: NarrationLink): NarrationPart {
  return { text, link: to };
}

/** A link to a node, labelled with its id. */
export function node(id: string): NarrationPart {
  return link(id, { node: id });
}

/** A template tag that builds a sentence from text and parts. Adjacent parts without a link are merged. */
export function say(texts: readonly string[], ...pieces: readonly Piece[]): NarrationPart[] {
  const parts: NarrationPart[] = [];
  const add = (part: NarrationPart): void => {
    const last = parts.at(-1);
    if (part.text === '') return;
    if (last && !last.link && !part.link) parts[parts.length - 1] = { text: last.text + part.text };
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
    if (!name) return [{ text: piece }];
    const ids = [names[name[2]] ?? ''].flat().filter((id) => id !== '');
    return ids.length === 0 ? [] : [{ text: name[1] }, ...nodes(ids)];
  });
  return say(['', ''], pieces.flat());
}

/** Parses a sentence with node ids in braces: `{c1} waits`. Full-width braces stand for literal ones. */
export function withLinks(sentence: string): NarrationPart[] {
  return sentence
    .split(/[{}]/)
    .map((text, i) =>
      i % 2 === 1 ? node(text) : { text: text.replaceAll('\uff5b', '{').replaceAll('\uff5d', '}') },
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

/** The plain text of a sentence. */
export function textOf(parts: readonly NarrationPart[]): string {
  return parts.map(({ text }) => text).join('');
}
