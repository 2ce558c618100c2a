/** Finds the file of an import, as Node and bundlers do. A node is more like a browser than like Node. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { readText } from '../../patterns/reading/text';

type Target = string | null | Target[] | { [key: string]: Target };

interface Manifest {
  main?: string;
  module?: string;
  browser?: string | Partial<Record<string, string | false>>;
  exports?: Target;
  imports?: Target;
}

const ENDINGS = ['', '.ts', '.js', '.mts', '.mjs', '.cts', '.cjs', '.json'];

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

function manifestIn(folder: string): Manifest {
  try {
    const text = readText(readFileSync(join(folder, 'package.json')));
    return text.ok ? (JSON.parse(text.value) as Manifest) : {};
  } catch {
    return {};
  }
}

export function foldersFrom(folder: string): string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...foldersFrom(dirname(folder))];
}

/** TypeScript writes `./a.js` for `a.ts`. Code from macOS and Windows may spell a name in another case. */
function fileAt(path: string): string | undefined {
  const names = [...ENDINGS.map((ending) => path + ending), path.replace(/js$/, 'ts')];
  const found = names.find(isFile) ?? ENDINGS.map((ending) => join(path, `index${ending}`)).find(isFile);
  const folder = dirname(path);
  if (found !== undefined || !existsSync(folder) || isFile(folder)) return found;
  return readdirSync(folder)
    .filter((name) => names.some((one) => basename(one).toLowerCase() === name.toLowerCase()))
    .map((name) => join(folder, name))
    .find(isFile);
}

function chosen(target: Target, isEsm: boolean): string | undefined {
  if (typeof target === 'string' || target === null) return target ?? undefined;
  const conditions = ['browser', 'default', isEsm ? 'import' : 'require'];
  return Object.entries(target)
    .filter(([key]) => Array.isArray(target) || conditions.includes(key))
    .flatMap(([, one]) => chosen(one, isEsm) ?? [])
    .at(0);
}

/** Looks a name up in the field `exports` or `imports`. The most exact key counts. */
function mapped(table: Target, name: string, isEsm: boolean): string | undefined {
  const rows =
    typeof table === 'object' ? Object.entries(table ?? {}).filter(([key]) => /^[.#]/.test(key)) : [];
  if (rows.length === 0) return name === '.' ? chosen(table, isEsm) : undefined;
  const exact = rows.find(([key]) => key === name);
  if (exact) return chosen(exact[1], isEsm);
  for (const [key, target] of rows
    .filter(([one]) => one.includes('*'))
    .sort(([a], [b]) => b.length - a.length)) {
    const [start, end] = key.split('*');
    if (name.startsWith(start) && name.endsWith(end))
      return chosen(target, isEsm)?.replaceAll('*', name.slice(start.length, name.length - end.length));
  }
  return undefined;
}

function fileOrMainAt(path: string, isEsm: boolean): string | undefined {
  const { browser, module, main } = manifestIn(path);
  const mains = [browser, isEsm && module, main].filter((one) => typeof one === 'string');
  return mains.flatMap((one) => fileAt(join(path, one)) ?? []).at(0) ?? fileAt(path);
}

const packageOf = (file: string): string =>
  foldersFrom(dirname(file)).find((one) => existsSync(join(one, 'package.json'))) ?? dirname(file);

function located(id: string, from: string, isEsm: boolean): string | undefined {
  if (/^\.\.?(\/|$)/.test(id) || isAbsolute(id)) return fileOrMainAt(resolve(dirname(from), id), isEsm);
  if (id.startsWith('#')) {
    const folder = packageOf(from);
    const target = mapped(manifestIn(folder).imports ?? null, id, isEsm);
    return target?.startsWith('#') === false
      ? located(target, join(folder, 'package.json'), isEsm)
      : undefined;
  }
  const [, name = id, rest = ''] = /^((?:@[^/]+\/)?[^/@]+)(?:@[^/]*)?(.*)$/.exec(id) ?? [];
  const folder = foldersFrom(dirname(from))
    .map((one) => join(one, 'node_modules', name))
    .find(existsSync);
  if (folder === undefined) return undefined;
  const { exports } = manifestIn(folder);
  if (exports === undefined) return fileOrMainAt(folder + rest, isEsm);
  const target = mapped(exports, `.${rest}`, isEsm) ?? mapped(exports, `.${rest}`, !isEsm);
  return target === undefined ? undefined : fileAt(join(folder, target));
}

/** The real path; false for a module that its package leaves out in browsers; undefined when there is none. */
export function resolveImport(id: string, from: string, isEsm: boolean): string | false | undefined {
  const file = located(id, from, isEsm);
  const folder = packageOf(file ?? from);
  const { browser } = manifestIn(folder);
  const [, other = file] =
    Object.entries(typeof browser === 'object' ? browser : {}).find(([key]) =>
      file === undefined ? key === id : key.startsWith('.') && fileAt(join(folder, key)) === file,
    ) ?? [];
  const path = other && other !== file ? fileAt(join(folder, other)) : other;
  return path && realpathSync(path);
}
