/**
 * Links a source file and all its imports into one program. Line numbers are preserved, so that errors can cite them.
 */
import { importMapFor, type ImportMap } from './import-map';
import { readFileSync } from 'node:fs';
import { basename, dirname, isAbsolute, relative } from 'node:path';
import { languageOf, normalized } from '../../exercises/shared/code-file';
import { readText } from '../../patterns/reading/text';
import type { Program } from '../../scenario/system/types';
import { moduleOf, Unreadable, type Module } from './module';
import { adviceOn, isLibrary, mappedId, targetOf } from './target';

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
  /** Empty for a module that its package leaves out, and for another name of a module of the guest. */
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

function programAt(file: string, name: string): Program {
  const read = readText(readFileSync(file));
  if (!read.ok) throw new NotLinked(`it imports ${name}, and ${read.problem}`);
  const source = normalized(read.value);
  if (file.endsWith('.json')) return { language: 'js', source: `module.exports = ${source}` };
  return { language: languageOf(file, read.value), source };
}

function missing(id: string, { file, code }: Part, name: string, map: ImportMap): NotLinked {
  const mapped = mappedId(id, file, map);
  const line = code
    .split('\n')
    .findIndex((text) => ["'", '"', '`'].some((q) => text.includes(`(${q}${id}${q}`)));
  const start = `${line < 0 ? '' : `line ${line + 1} of `}${name} needs ${id}${mapped === id ? '' : ` (${mapped})`}`;
  const advice = adviceOn(mapped, file);
  if (advice) return new NotLinked(`${start}, ${advice}`);
  if (mapped.startsWith('.') || isAbsolute(mapped))
    return new NotLinked(`${start}, and there is no such file`, '');
  if (map.problem) return new NotLinked(`${start}, and ${map.problem}`, '');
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
  const map = importMapFor(entry);
  const addText = (source: string): number => add(source, '', () => ({ language: 'js', source }));
  // The list grows while it is walked.
  for (const part of parts) {
    const { file, imports, isEsm, links } = part;
    const name = relative(dirname(entry), file);
    for (const id of file ? imports : []) {
      const found = targetOf(id, file, isEsm, map);
      if (!found) {
        // A library may ask for a module that it can do without.
        if (!isLibrary(name)) throw missing(id, part, name, map);
      } else if ('file' in found) {
        const path = found.file;
        links[id] = path ? add(path, path, (one) => programAt(path, one)) : addText('');
      } else if (found.builtIn !== id) links[id] = addText(`module.exports = require('${found.builtIn}');`);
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
