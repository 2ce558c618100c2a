/** The import map of a Deno project: `imports` and `scopes` of its `deno.json`, or of the file that this names. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { readJson } from '../../patterns/reading/json';
import { readText } from '../../patterns/reading/text';
import { foldersFrom } from './resolve';

type Table = Record<string, unknown>;
interface Config {
  imports?: Table;
  scopes?: Record<string, Table | null>;
  importMap?: unknown;
}

export interface ImportMap {
  /** What an import in a file stands for: an address, a package or an absolute path. */
  apply: (id: string, from: string) => string | undefined;
  /** Why a file of the map cannot be read, as part of a sentence. */
  problem?: string;
}

const NAMES = ['deno.json', 'deno.jsonc', 'import_map.json'];

/** The longest key counts. As in Deno, a key for a package also covers the paths in it. */
function lookUp(table: Table, id: string, folder: string): string | undefined {
  for (const [key, to] of Object.entries(table).sort(([a], [b]) => b.length - a.length)) {
    if (typeof to !== 'string' || key.startsWith('.')) continue;
    const prefix = key.endsWith('/') ? key : /^(npm|jsr):/.test(to) ? `${key}/` : null;
    if (id !== key && !(prefix && id.startsWith(prefix))) continue;
    const target = to + id.slice(key.length);
    return to.startsWith('.') ? resolve(folder, target) : target;
  }
  return undefined;
}

/** The maps of all folders above the entry count, the nearest first, since a workspace has several. */
export function importMapFor(entry: string): ImportMap {
  const tables: { table: Table; folder: string; scope: string }[] = [];
  let problem: string | undefined;
  const add = (file: string, mayRefer: boolean): void => {
    const text = existsSync(file) ? readText(readFileSync(file)) : null;
    const read = text?.ok ? readJson(text.value) : text;
    if (!read?.ok) {
      problem ??= `${relative(dirname(entry), file)} cannot be read: ${read?.problem ?? 'there is no such file'}`;
      return;
    }
    const { imports, scopes, importMap } = Object(read.value.value) as Config;
    const folder = dirname(file);
    for (const [key, table] of Object.entries(scopes ?? {}).sort(([a], [b]) => b.length - a.length))
      tables.push({
        table: table ?? {},
        folder,
        scope: resolve(folder, key) + (key.endsWith('/') ? sep : ''),
      });
    if (imports) tables.push({ table: imports, folder, scope: '' });
    else if (mayRefer && typeof importMap === 'string') add(resolve(folder, importMap), false);
  };
  for (const folder of foldersFrom(dirname(entry))) {
    const file = NAMES.map((name) => join(folder, name)).find(existsSync);
    if (file) add(file, true);
  }
  return {
    problem,
    apply: (id, from) =>
      tables
        .flatMap(({ table, folder, scope }) => (from.startsWith(scope) && lookUp(table, id, folder)) || [])
        .at(0),
  };
}
