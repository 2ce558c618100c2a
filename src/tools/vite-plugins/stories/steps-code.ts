/** The code that draws steps, and the cache key of each lab, which follows from the module graph of that code. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { build, normalizePath, type Plugin, type Rolldown } from 'vite';

const SRC = normalizePath(join(import.meta.dirname, '../../..'));
const ENTRY = 'tools/vite-plugins/stories/steps-thread.ts';
export const MAIN = 'main.mjs';

interface Module {
  code: string;
  imports: readonly string[];
  dynamicImports: readonly string[];
}

/** Our modules by their paths below `src`. */
export type Graph = ReadonlyMap<string, Module>;

/** Packages stay outside the bundle: the lockfile stands for them, and for the fonts. */
const tools = (): string => process.version + readFileSync(join(SRC, '../package-lock.json'), 'utf8');

/** A hash of all files that could be bundled. While it stays the same, so do the keys, and nothing is bundled. */
export function fingerprint(): string {
  const hash = createHash('sha1').update(tools());
  const add = (folder: string): void => {
    for (const entry of readdirSync(join(SRC, folder), { withFileTypes: true })) {
      const path = `${folder}/${entry.name}`;
      if (entry.isDirectory()) add(path);
      else if (entry.isFile()) hash.update(`\0${path}\0`).update(readFileSync(join(SRC, path)));
    }
  };
  add('.');
  return hash.digest('hex');
}

export async function bundleSteps(): Promise<{ graph: Graph; files: { fileName: string; code: string }[] }> {
  const graph = new Map<string, Module>();
  const ours = (ids: Iterable<string>): string[] =>
    [...ids].map(normalizePath).filter((id) => id.startsWith(SRC));
  const nameOf = (id: string): string => id.slice(SRC.length + 1);
  const readGraph: Plugin = {
    name: 'read-graph',
    buildEnd() {
      for (const id of this.getModuleIds()) {
        const [own, info] = [ours([id]).at(0), this.getModuleInfo(id)];
        if (own === undefined || !info) continue;
        const [imports, dynamicImports] = [info.importedIds, info.dynamicallyImportedIds].map((ids) =>
          ours(ids).map(nameOf),
        );
        if (info.code === null) throw new Error(`The bundler gives no code for ${id}.`);
        graph.set(nameOf(own), { code: info.code, imports, dynamicImports });
      }
    },
  };
  const { output } = (await build({
    configFile: false,
    logLevel: 'error',
    plugins: [readGraph],
    build: {
      ssr: `${SRC}/${ENTRY}`,
      write: false,
      // Constants stay constants: the engine folds them into what it compiles.
      rolldownOptions: { output: { entryFileNames: MAIN, chunkFileNames: '[hash].mjs', topLevelVar: false } },
    },
  })) as Rolldown.RolldownOutput;
  return { graph, files: output.filter((file) => file.type === 'chunk') };
}

/**
 * The key of each lab and outage, by its id. It covers all code that the thread can load, except the files of other
 * labs that neither the shared code nor this lab imports.
 */
export function keysOf(graph: Graph): Map<string, string> {
  const hashOf = (salt: string, names: Iterable<string>): string => {
    const hash = createHash('sha1').update(salt);
    for (const name of [...names].sort()) hash.update(`\0${name}\0${graph.get(name)?.code ?? ''}`);
    return hash.digest('hex');
  };
  const reach = (
    from: readonly string[],
    known: ReadonlySet<string>,
    follows: (name: string) => boolean,
  ): Set<string> => {
    const found = new Set(from);
    for (const name of found) {
      const { imports = [], dynamicImports = [] } = graph.get(name) ?? {};
      for (const other of [...imports, ...dynamicImports.filter(follows)])
        if (!known.has(other)) found.add(other);
    }
    return found;
  };
  const names = [...graph.keys()].sort();
  const folders = new Set(
    names.filter((name) => /^labs\/.+\/lab\.ts$/.test(name)).map((name) => posix.dirname(name)),
  );
  const shared = reach([ENTRY], new Set(), (name) => !folders.has(posix.dirname(name)));
  const base = hashOf(tools(), shared);
  return new Map(
    [...folders].sort().map((folder) => {
      const own = names.filter((name) => posix.dirname(name) === folder);
      return [
        folder.slice('labs/'.length),
        hashOf(
          base,
          reach(own, shared, () => true),
        ),
      ];
    }),
  );
}
