/** Reads a file of code, whatever program has saved it. */
import { isLongerThan, MOST_CODE_BYTES } from '../../nodes/own-code/guest/program';
import type { Checked } from '../../patterns/reading/checked';
import { readText } from '../../patterns/reading/text';
import type { Program } from '../../scenario/system/types';

/** Tells whether a file is JavaScript or TypeScript by its name. */
export function isCodeFile(name: string): boolean {
  return /\.[cm]?[jt]s$/i.test(name);
}

/** The code in a file, or one sentence. Lines keep their numbers. */
export function readCodeFile(name: string, bytes: Uint8Array): Checked<Program> {
  const read = programIn(name, bytes);
  return read.ok ? read : { ok: false, problem: `${name} was not opened: ${read.problem}.` };
}

function programIn(name: string, bytes: Uint8Array): Checked<Program> {
  if (/\.(py|go|rs|rb|java|kt|clj|c|cpp|cs|exs?|json)$/i.test(name))
    return { ok: false, problem: 'a node is a file of JavaScript or TypeScript' };
  const read = readText(bytes);
  return read.ok ? programOf(read.value, languageOf(name, read.value)) : read;
}

/** By the ending of a file, or else by the program that its first line names. */
export function languageOf(name: string, text: string): Program['language'] {
  const isTyped = isCodeFile(name) ? /ts$/i.test(name) : /^#!.*\b(deno|bun|tsx|ts-node)\b/.test(text);
  return isTyped ? 'ts' : 'js';
}

/** The same for all line ends, and without `#!`. Lines keep their numbers. */
export function normalized(text: string): string {
  return text
    .replace(/^\uFEFF+/, '')
    .replace(/\r\r\n|\r\n?/g, '\n')
    .replace(/^#!.*/, '');
}

/** A text as a program. A problem is part of a sentence. */
export function programOf(text: string, language: Program['language']): Checked<Program> {
  const source = normalized(text);
  if (source.trim() === '') return { ok: false, problem: 'it is empty' };
  if (isLongerThan(source, MOST_CODE_BYTES))
    return { ok: false, problem: 'it has more than 1 MB, the limit for a node' };
  return { ok: true, value: { language, source } };
}
