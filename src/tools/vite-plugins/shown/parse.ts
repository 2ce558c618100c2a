/** Finds the functions of a source file that are tagged `@shown`, and reads their tags. */
import { parseSync, type ESTree } from 'vite';

export interface TaggedFunction {
  name: string;
  node: ESTree.Function & { body: ESTree.FunctionBody };
  /** The offset of its text, with `export`. */
  start: number;
  params: string[];
  summary: string;
  /** `@shown`: what the node does, with expressions in braces. */
  title: string;
  /** `@value`: how the values of a name are written. `$` stands for the value. */
  formats: [name: string, template: string][];
  /** `@changes`: fields whose changes are shown although the function does not name them. */
  changes: string[];
  /** `@hides`: fields whose changes are left out although the function names them. */
  hides: string[];
  /** `@decides`: pieces of its text that can decide a call, the strongest first. */
  decides: { text: string; when?: string }[];
}

/** References to the rules of a pattern's `SPEC.md`, such as `[RT3] … [RT5], `. */
const RULE_NUMBERS = /\[[A-Z]+\d+\w?\][\s,…]*/g;

const names = (list: string): string[] => list.split(',').map((name) => name.trim());

function readComment(comment: string): Omit<TaggedFunction, 'name' | 'node' | 'start' | 'params'> {
  const [summary, ...tags] = comment
    .replace(/^\s*\* ?/gm, '')
    .split(/^\s*@/m)
    .map((part) => part.replace(/\s+/g, ' ').trim());
  const texts = (tag: string): string[] =>
    tags.filter((one) => one.startsWith(`${tag} `)).map((one) => one.slice(tag.length + 1));
  return {
    summary: summary.replace(RULE_NUMBERS, ''),
    title: texts('shown').join(),
    formats: texts('value').flatMap((text) => {
      const colon = text.indexOf(':');
      return names(text.slice(0, colon)).map((name): [string, string] => [
        name,
        text.slice(colon + 1).trim(),
      ]);
    }),
    changes: texts('changes').flatMap(names),
    hides: texts('hides').flatMap(names),
    decides: texts('decides').map((tag) => {
      const [text, when] = tag.split(/ when (?=true$|false$)/);
      return { text, when };
    }),
  };
}

/** @throws Error when a tag stands before anything but a top-level function with named parameters */
export function taggedFunctions(file: string, source: string): TaggedFunction[] {
  const { program, comments } = parseSync(file, source, { preserveParens: false });
  return comments
    .filter(({ type, value }) => type === 'Block' && /^\s*\* @shown\b/m.test(value))
    .map(({ value, end: commentEnd }) => {
      const top = program.body.find(({ end }) => end > commentEnd);
      const node = top?.type === 'ExportNamedDeclaration' ? top.declaration : top;
      const place = `${file}, line ${source.slice(0, commentEnd).split('\n').length}`;
      if (!top || top.start < commentEnd || node?.type !== 'FunctionDeclaration' || !node.id || !node.body)
        throw new Error(`${place}: @shown must stand before a top-level function.`);
      const params = node.params.map((param) => {
        const named = param.type === 'AssignmentPattern' ? param.left : param;
        if (named.type !== 'Identifier') throw new Error(`${place}: give each parameter a plain name.`);
        return named.name;
      });
      const { body, id } = node;
      return { name: id.name, node: { ...node, body }, start: top.start, params, ...readComment(value) };
    });
}
