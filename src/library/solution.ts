/** The code that is to be checked, from a file or a text. */
import { realpathSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { programOf, readCodeFile } from '../exercises/shared/code-file';
import { isModuleOfGuest } from '../nodes/own-code/guest/link';
import { isLongerThan, MOST_CODE_BYTES } from '../nodes/own-code/guest/program';
import { oneLine } from '../scenario/formats/results/guide-result';
import type { Program } from '../scenario/system/types';
import { bytesOf } from './bytes';
import type { Linked } from './linking/link';
import { UsageError } from './usage-error';

export interface Solution {
  program: Program;
  /** Names the lines in a sentence as their author knows them: `line 3 of src/log.ts`. */
  placed: (says: string) => string;
}

const COMMENTS_AND_TEXTS = /\/\/.*|\/\*[^]*?\*\/|`(?:\\[^]|[^`\\])*`|(['"])(?:\\.|(?!\1)[^\\\n])*\1/g;
/** A line in our sentences, or in a printed stack. The text of an error or of the log may speak of other lines. */
const LINE = /(?:\bline (?<!(?:Error|^[\d.]+ s n\d+): .*)|(?<=See )line |\bnode\.js:)([1-9]\d*)/g;
const EXPORTS =
  /^[ \t]*export(?: default)?(?= +(?:async|function|class|abstract|const|let|var|enum) +[\w$])|^export *\{[^}]*\};?/gm;

const blank = (text: string): string => text.replace(/./g, ' ');

/** A module may export names for other tests. Nobody imports a node. */
function withoutExports(source: string): string {
  const bare = source.replace(COMMENTS_AND_TEXTS, blank);
  return source.replace(EXPORTS, (all, at: number) =>
    bare.slice(at, at + all.length).includes('export') ? blank(all) : all,
  );
}

function asWritten({ language, source }: Program): Solution {
  return { program: { language, source: withoutExports(source) }, placed: (says) => says };
}

/** Tells whether a guest needs no other file for it. */
async function standsAlone(program: Program, isBuiltIn = isModuleOfGuest): Promise<boolean> {
  const { moduleOf, Unreadable } = await import('./linking/module');
  try {
    return moduleOf(program, false).imports.every((id) => isBuiltIn(id));
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    // Without imports, the run tells a syntax error.
    return !/^\s*import\s|\brequire\(['"]\./m.test(program.source);
  }
}

export async function solutionIn(code: string, language: Program['language']): Promise<Solution> {
  const read = programOf(code, language);
  if (!read.ok) throw new UsageError(`The code was not run: ${read.problem}.`);
  if (await standsAlone(read.value)) return asWritten(read.value);
  throw new UsageError('The option code takes no imports. Give a file, and they are bundled.');
}

export async function solutionAt(file: string): Promise<Solution> {
  const read = readCodeFile(file, bytesOf(file));
  if (!read.ok) throw new UsageError(read.problem);
  const { builtInTest } = await import('./linking/target');
  if (await standsAlone(read.value, builtInTest(resolve(file)))) return asWritten(read.value);
  const { code, places } = await linked(file, read.value);
  const placeOf = (line: string): string => {
    const place = places.at(Number(line) - 1);
    return place ? `line ${place.line} of ${join(dirname(file), place.path)}` : `line ${line} of the bundle`;
  };
  return {
    program: { language: 'js', source: code },
    placed: (says) => says.replace(LINE, (_, line: string) => placeOf(line)),
  };
}

/** Our own linker comes first: it gives the same program on every machine. */
async function linked(file: string, program: Program): Promise<Linked> {
  const [{ link, NotLinked }, { bundle }] = await Promise.all([
    import('./linking/link'),
    import('./linking/bundle'),
  ]);
  const entry = realpathSync(file);
  const fitting = (made: Linked): Linked => {
    if (!isLongerThan(made.code, MOST_CODE_BYTES)) return made;
    throw new NotLinked(
      'with its imports it has more than 1 MB, the limit for a node',
      'leave out unused code',
    );
  };
  try {
    return fitting(link(entry, program));
  } catch (error) {
    if (!(error instanceof NotLinked)) throw error;
    const says = oneLine(`${file} was not run: ${error.message}.`);
    if (error.bundlerCan === null) throw new UsageError(says);
    try {
      const made = await bundle(entry);
      if (made) return fitting(link(entry, { language: 'js', source: made.code }, made.places));
    } catch (cause) {
      throw new UsageError(says, { cause });
    }
    throw new UsageError(
      error.bundlerCan ? `${says} A bundler may ${error.bundlerCan}: npm install -D esbuild` : says,
    );
  }
}
