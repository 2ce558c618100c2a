/** What the readers of Mermaid's two notations return, and what they share. */
import { characterEntities } from 'character-entities';
import { LIMITS } from '../../scenario/formats/scenarios/schema';
import { ARCHITECTURE_HEAD } from './sign';

export interface Box {
  id: string;
  /** The lines of its text, without markup. */
  lines: string[];
  isCylinder: boolean;
  /** The names of its icons and classes. */
  icons: string[];
  /** The ids of the subgraphs around it. */
  within: string[];
  /** The title of the innermost one. */
  heading?: string;
  /** The titles of all of them, the outermost first. */
  titles?: string[];
  /** It is a subgraph without boxes and without arrows. */
  isEmptySubgraph?: boolean;
  /** Those of its label, id and heading whose number only counts, as in S3 beside S1 and S2. */
  numbered?: string[];
  /** A reason to mark its row, whatever it becomes. */
  doubt?: string;
}

export interface Arrow {
  from: string;
  to: string;
  text: string;
  isDotted: boolean;
  /** It has two heads or none, so it does not say who calls. */
  isUndirected: boolean;
}

/** The statements of one diagram. An arrow may end at a box, a subgraph or a junction. */
export interface Statements {
  boxes: Box[];
  arrows: Arrow[];
  junctions: string[];
  /** The place in the text at which the diagram ends. */
  end: number;
}

export interface Diagram extends Statements {
  title: string;
  /** What follows `%% faultline:` in its comments. */
  comments: string[];
}

/** @param subgraphs those around the box, the outermost first */
export const placedIn = (box: Box, subgraphs: readonly Box[]): Box => ({
  ...box,
  within: subgraphs.map(({ id }) => id),
  heading: subgraphs.at(-1)?.lines[0],
  titles: subgraphs.map(({ lines }) => lines.join(' ')),
});

export const inBothWays = (arrows: readonly Arrow[]): Arrow[] =>
  arrows.flatMap((one) => (one.isUndirected ? [one, { ...one, from: one.to, to: one.from }] : one));

/** A reader throws it with a sentence for the user. */
export class Mistake extends Error {}

export function checkLimit(count: number, of: 'boxes' | 'subgraphs' | 'arrows'): void {
  const most = of === 'arrows' ? LIMITS.arrows : LIMITS.nodes;
  if (count > most)
    throw new Mistake(`The diagram has more than ${most.toLocaleString('en')} ${of}: leave some out.`);
}

/** The end of a block of Markdown or HTML, or the first line of the next diagram. */
export const FENCE = new RegExp(
  String.raw`\x60{3}|~~~|:::|</|(?:flowchart|graph)[^\S\n]+[A-Z]{2}\b|${ARCHITECTURE_HEAD}`,
  'my',
);

const ENTITY = /(?:&#?|#)(\w+);/g;

function decoded(entity: string, name: string): string {
  const isCode = /^\d{1,6}$/.test(name) || (entity.startsWith('&#') && /^x[\da-f]{1,5}$/i.test(name));
  if (isCode) return String.fromCodePoint(Number(`0${name}`));
  return Object.hasOwn(characterEntities, name) ? characterEntities[name].replace('\u00a0', ' ') : entity;
}

/** The title of the front matter. Between double quotes it has escapes; files of older releases have entities there. */
export function titleOf(written: string): string {
  const quoted = /^"((?:[^"\\]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*)"$/.exec(written.trim())?.[1];
  if (quoted === undefined) return linesOf(written).join(' ');
  return quoted
    .replace(new RegExp(`\\\\(?:u.{4}|.)|${ENTITY.source}`, 'g'), (found, name?: string) =>
      name === undefined ? (JSON.parse(`"${found}"`) as string) : decoded(found, name),
    )
    .trim();
}

/** A line of nothing but symbols, such as an emoji above the name, is joined to the next one. */
export function linesOf(label: string): string[] {
  return label
    .split(/<\/?br\s*\/?>|\\n|\n/i)
    .map((line) =>
      line
        .replace(/<[^<>]*>|\bfa\w?:fa-[\w-]+|["`]|\*\*|[/\\]$/g, '')
        .replace(ENTITY, decoded)
        .trim(),
    )
    .filter((line) => line !== '')
    .join('\n')
    .replace(/^([^\p{L}\p{N}\n]+)\n/u, '$1 ')
    .split('\n')
    .filter((line) => line !== '');
}
