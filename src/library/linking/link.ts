/**
 * Links a source file and all its imports into one program. Line numbers are preserved, so that errors can cite them.
 */
import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { basename, dirname, relative } from 'node:path';
import { languageOf, normalized } from '../../exercises/code-file';
import { isModuleOfGuest } from '../../nodes/own-code/guest/link';
import { readText } from '../../patterns/reading/text';
import type { Program } from '../../scenario/types';
import { moduleOf, Unreadable, type Module } from './module';
import { resolveImport } from './resolve';

/** The path starts at the folder of the first file. */
export interface Place {
  path: string;
  line: number;
}

export interface Linked {
  code: string;
  /** For each of its lines. Null for those that no file has. */
  places: (Place | null)[];
}

/** The message is part of a sentence. */
export class NotLinked extends Error {
  /** What a bundler may do about it. Empty when it is worth a try, but no advice; null when it is not. */
  readonly bundlerCan: string | null;
  constructor(message: string, bundlerCan: string | null = null) {
    super(message);
    this.bundlerCan = bundlerCan;
  }
}

interface Part extends Module {
  /** Empty for a module that its package leaves out. */
  file: string;
  /** The part that each import loads. Other imports go to the guest. */
  links: Record<string, number>;
}

/** Calls each module at its first import. */
const LOADER = `];
const $loaded = [];
function $load(index) {
  if ($loaded[index]) return $loaded[index];
  const [path, links, make] = $modules[index];
  const module = ($loaded[index] = { exports: {} });
  const load = (id) => (Object.hasOwn(links, id) ? $load(links[id]).exports : require(id));
  const meta = { main: index === 0, url: 'file:///' + path, filename: '/' + path, dirname: '/' };
  load.main = $loaded[0];
  module.done = make(module, module.exports, load, meta, meta.filename, meta.dirname).call(module.exports);
  return module;
}
await $load(0).done;`;

const isLibrary = (path: string): boolean => path.split(/[\\/]/).includes('node_modules');

function programAt(file: string, name: string): Program {
  const read = readText(readFileSync(file));
  if (!read.ok) throw new NotLinked(`it imports ${name}, and ${read.problem}`);
  const source = normalized(read.value.text);
  if (file.endsWith('.json')) return { language: 'js', source: `module.exports = ${source}` };
  return { language: languageOf(file, read.value.text), source };
}

function missing(id: string, name: string): NotLinked {
  const start = `${name} needs ${id}`;
  if (isBuiltin(id))
    return new NotLinked(
      `${start}, but a node has only messages, timers and its disk. Put the logic into a file without it`,
    );
  if (/^(https?|jsr):/.test(id))
    return new NotLinked(`${start}, but nothing is downloaded. Import a file or an npm package`);
  if (/^[./]/.test(id)) return new NotLinked(`${start}, and there is no such file`, '');
  return new NotLinked(
    `${start}, which is not installed`,
    /^(@\/|~)/.test(id) ? 'find it by your tsconfig.json' : '',
  );
}

/** The first is the entry. */
function partsOf(entry: string, main: Program, isBundle: boolean): Part[] {
  const parts: Part[] = [];
  const known = new Map<string, number>();
  const add = (key: string, file: string, read: (name: string) => Program): number => {
    const index = known.get(key) ?? parts.length;
    if (known.has(key)) return index;
    known.set(key, index);
    const name = file && relative(dirname(entry), file);
    try {
      parts.push({ ...moduleOf(read(name), isBundle || isLibrary(name)), file, links: {} });
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      throw new NotLinked(
        `line ${error.line} of ${name} cannot be read: ${error.message}`,
        /decorator|namespace/.test(error.message) ? 'compile it' : '',
      );
    }
    if (index > 0 && parts[index].waits)
      throw new NotLinked(`${name} is imported, and has await at its top`, 'join the files');
    return index;
  };
  add(entry, entry, () => main);
  // The list grows while it is walked.
  for (const { file, imports, isEsm, links } of parts) {
    const name = relative(dirname(entry), file);
    for (const id of imports.filter((one) => !isModuleOfGuest(one))) {
      const found = id.startsWith('node:') ? undefined : resolveImport(id, file, isEsm);
      if (found) links[id] = add(found, found, (path) => programAt(found, path));
      else if (found === false) links[id] = add('', '', () => ({ language: 'js', source: '' }));
      // A library may ask for a module that it can do without.
      else if (!isLibrary(name)) throw missing(id, file === entry ? 'it' : name);
    }
  }
  return parts;
}

/** The first and the last line of each stretch that is not of a library. */
function ownRanges(places: Linked['places']): number[][] {
  const ranges: number[][] = [];
  for (const [index, place] of places.entries()) {
    if (!place || isLibrary(place.path)) continue;
    const last = ranges.at(-1);
    if (last?.[1] === index) last[1]++;
    else ranges.push([index + 1, index + 1]);
  }
  return ranges;
}

/**
 * @param entry the real path of the first file
 * @param origins when `main` comes from a bundler: the place of each of its lines
 * @throws NotLinked
 */
export function link(entry: string, main: Program, origins?: Linked['places']): Linked {
  const lines = ['', 'const $modules = ['];
  const places: Linked['places'] = [null, null];
  const write = (text: string, placeOf: (index: number) => Place | null = () => null): void => {
    for (const [index, line] of text.split('\n').entries()) {
      lines.push(line);
      places.push(placeOf(index));
    }
  };
  for (const { file, code, links } of partsOf(entry, main, origins !== undefined)) {
    const path = file && relative(dirname(entry), file);
    const head = JSON.stringify([basename(path), links]).slice(0, -1);
    const start = file === entry ? 'async function' : 'function';
    write(`${head}, (module, exports, require, $meta, __filename, __dirname) => ${start} () {`);
    write(code, (index) =>
      origins && file === entry ? (origins.at(index) ?? null) : file ? { path, line: index + 1 } : null,
    );
    write('}],');
  }
  write(LOADER);
  if (places.some((place) => place && isLibrary(place.path)))
    lines[0] = `$ownLines(${JSON.stringify(ownRanges(places))});`;
  return { code: lines.join('\n'), places };
}
