/** One file as a CommonJS module. Its lines keep their numbers. */
import { transform } from 'sucrase';
import { parse } from 'sucrase/dist/parser/index.js';
import { GuestStopped } from '../../nodes/own-code/guest/limits';
import { withoutTypes } from '../../nodes/own-code/guest/typescript';
import type { Program } from '../../scenario/system/types';

export interface Module {
  code: string;
  isEsm: boolean;
  /** What it loads when it runs. Imports of types do not count. */
  imports: string[];
  /** It has `await` outside of all functions. */
  waits: boolean;
}

/** The code cannot be read. The message is part of a sentence. */
export class Unreadable extends Error {
  readonly line: number;
  constructor(message: string, line: number) {
    super(message);
    this.line = line;
  }
}

function tokensOf(code: string) {
  const { tokens, scopes } = parse(code, false, false, false);
  const texts = tokens.map(({ start, end }) => code.slice(start, end));
  // The last scope is the file.
  const functions = scopes.slice(0, -1).filter(({ isFunctionScope }) => isFunctionScope);
  const isWord = (at: number, word: string): boolean =>
    texts[at] === word && !['.', '?.', '`', '}`'].includes(texts[at - 1]) && texts[at + 1] !== ':';
  const isInFunction = (at: number): boolean =>
    functions.some(({ startTokenIndex, endTokenIndex }) => at >= startTokenIndex && at < endTokenIndex);
  return {
    tokens,
    texts,
    isInFunction,
    placesOf: (word: string) => [...texts.keys()].filter((at) => isWord(at, word)),
  };
}

/** @param isTerse leaves out comments and indentation, which are half of most libraries @throws Unreadable */
export function moduleOf({ language, source }: Program, isTerse: boolean): Module {
  try {
    return converted(language === 'ts' ? withoutTypes(source) : source, isTerse);
  } catch (error) {
    if (error instanceof GuestStopped)
      throw new Unreadable(error.message.replace(/^.*?: |\.$/g, ''), error.line);
    const { message, loc } = error as Error & { loc?: { line: number } };
    if (!loc) throw error;
    throw new Unreadable(`SyntaxError: ${message.replace(/\.? \(\d+:\d+\)$/, '')}`, loc.line);
  }
}

function converted(source: string, isTerse: boolean): Module {
  const { tokens, texts, placesOf, isInFunction } = tokensOf(source);
  const decorator = tokens.find(
    (_, at) => texts[at] === '@' && texts[at - 1] !== '`' && texts[at + 1] !== '${' && texts[at + 1] !== '`',
  );
  if (decorator)
    throw new Unreadable('a decorator needs a compiler', source.slice(0, decorator.start).split('\n').length);
  const isEsm = placesOf('import').length + placesOf('export').length > 0;
  for (const at of placesOf('import')) if (texts[at + 1] === '.') texts.splice(at, 3, '$meta', '', '');
  const plain = tokens
    .map(({ start }, at) => {
      const gap = source.slice(at > 0 ? tokens[at - 1].end : 0, start);
      return (isTerse && gap !== '' ? gap.replace(/[^\n]/g, '') || ' ' : gap) + texts[at];
    })
    .join('');
  const code = isEsm ? asCommonJs(plain) : plain;
  return {
    code,
    isEsm,
    imports: requiredIn(code),
    waits: placesOf('await').some((at) => !isInFunction(at)),
  };
}

function asCommonJs(code: string): string {
  const made = transform(code, { transforms: ['imports'], disableESTransforms: true }).code;
  // Sucrase forgets in `export { default as a } from` that the default of a CommonJS module is the module.
  return made.replace(
    'get: () => obj[importedName]',
    "get: () => (importedName === 'default' && !obj?.__esModule ? obj : obj[importedName])",
  );
}

function requiredIn(code: string): string[] {
  const { texts, placesOf } = tokensOf(code);
  const calls = placesOf('require').map((at) => texts.slice(at + 1, at + 6).join(''));
  return [...new Set(calls.flatMap((call) => /^\((['"`])((?:(?!\$\{)[^\\])+?)\1\)/.exec(call)?.[2] ?? []))];
}
