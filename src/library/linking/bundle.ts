/** The bundler of the user's project, for what the linker cannot do: aliases, decorators, and dropping unused code. */
import { readFileSync } from 'node:fs';
import { createRequire, isBuiltin, SourceMap, type SourceMapPayload } from 'node:module';
import { dirname, isAbsolute, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Vite from 'vite';
import { isCodeFile } from '../../exercises/shared/code-file';
import { isModuleOfGuest } from '../../nodes/own-code/guest/link';
import { readText } from '../../patterns/reading/text';
import { isAddress } from './addresses';
import { importMapFor } from './import-map';
import type { Linked } from './link';
import { mappedId, targetOf } from './target';

/** The paths in its source map start at the folder of the file. */
interface Bundle {
  code: string;
  map: string;
}

/** Null leaves the import to the bundler. */
type Resolver = (id: string, from?: string) => { id: string; external: boolean } | null;
type Bundler = (tool: unknown, entry: string, resolveId: Resolver) => Promise<Bundle>;
type Hook = (
  which: { filter: RegExp },
  run: (file: { path: string; importer?: string }) => object | null,
) => void;
interface Esbuild {
  build: (options: object) => Promise<{ outputFiles: [map: { text: string }, code: { text: string }] }>;
}

/** Bundlers read only UTF-8. Null leaves the file to them. */
function textOf(path: string): string | null {
  const read = isCodeFile(path) && !path.includes('\0') ? readText(readFileSync(path)) : null;
  return read?.ok ? read.value : null;
}

/** Bundlers know neither the modules of the guest nor Deno's addresses and import maps. */
function resolverFor(entry: string): Resolver {
  const map = importMapFor(entry);
  return (id, given) => {
    const from = given && isAbsolute(given) ? given : entry;
    const isOurs = isAddress(id) || isModuleOfGuest(id) || mappedId(id, from, map) !== id;
    if (!isOurs) return isBuiltin(id) ? { id, external: true } : null;
    const target = targetOf(id, from, true, map) ?? { builtIn: id };
    return 'builtIn' in target
      ? { id: target.builtIn, external: true }
      : { id: target.file || id, external: !target.file };
  };
}

const withVite: Bundler = async (tool, entry, resolveId) => {
  const vite = tool as Pick<typeof Vite, 'build'>;
  const output = 'rolldownVersion' in vite ? { codeSplitting: false } : { inlineDynamicImports: true };
  const built = await vite.build({
    configFile: false,
    envDir: false,
    publicDir: false,
    logLevel: 'silent',
    root: dirname(entry),
    css: { postcss: {} },
    resolve: { tsconfigPaths: true },
    plugins: [{ name: 'own-node', enforce: 'pre', resolveId, load: textOf }],
    build: {
      write: false,
      minify: false,
      sourcemap: 'hidden',
      target: 'es2022',
      outDir: '.',
      emptyOutDir: false,
      lib: { entry, formats: ['es'], fileName: 'bundle' },
      // The names that all versions of Vite know.
      ...({
        commonjsOptions: { include: /./ },
        rollupOptions: { output },
      } as object),
    },
  });
  const [{ code, map }] = (built as Vite.Rolldown.RolldownOutput[])[0].output;
  return { code, map: map?.toString() ?? '{ "sources": [], "mappings": "" }' };
};

const withEsbuild: Bundler = async (tool, entry, resolveId) => {
  const setup = ({ onResolve, onLoad }: Record<'onResolve' | 'onLoad', Hook>): void => {
    onResolve({ filter: /./ }, ({ path, importer }) => {
      const found = resolveId(path, importer);
      return found && { path: found.id, external: found.external };
    });
    onLoad({ filter: /./ }, ({ path }) => ({ contents: textOf(path) ?? undefined, loader: 'default' }));
  };
  const { outputFiles } = await (tool as Esbuild).build({
    entryPoints: [entry],
    absWorkingDir: dirname(entry),
    outfile: `${entry}.bundle.js`,
    bundle: true,
    write: false,
    format: 'esm',
    target: 'es2022',
    sourcemap: 'external',
    logLevel: 'silent',
    plugins: [{ name: 'own-node', setup }],
  });
  return { map: outputFiles[0].text, code: outputFiles[1].text };
};

/** Each with the packages that lead to it: pnpm shows the Vite of Vitest only to Vitest. */
const BUNDLERS: readonly [way: readonly string[], Bundler][] = [
  [['vite'], withVite],
  [['esbuild'], withEsbuild],
  [['vitest/package.json', 'vite'], withVite],
];

function bundlerFor(entry: string): { path: string; bundler: Bundler } | null {
  for (const start of [entry, resolve('package.json')]) {
    for (const [way, bundler] of BUNDLERS) {
      try {
        return { path: way.reduce((from, name) => createRequire(from).resolve(name), start), bundler };
      } catch {
        // It is not installed there.
      }
    }
  }
  return null;
}

/** Null when no bundler is installed. Rejects when it fails. */
export async function bundle(entry: string): Promise<Linked | null> {
  const found = bundlerFor(entry);
  if (!found) return null;
  const { NODE_ENV } = process.env;
  try {
    const tool = (await import(/* @vite-ignore */ pathToFileURL(found.path).href)) as { default?: unknown };
    const made = await found.bundler(tool.default ?? tool, entry, resolverFor(entry));
    return { code: made.code, places: placesIn(made) };
  } finally {
    // Vite sets it for the whole process.
    if (NODE_ENV === undefined) delete process.env.NODE_ENV;
  }
}

/** A bundler may add lines of its own. */
function placesIn({ code, map }: Bundle): Linked['places'] {
  const sourceMap = new SourceMap(JSON.parse(map) as SourceMapPayload);
  return code.split('\n').map((text, line) => {
    const entry = sourceMap.findEntry(line, text.length);
    const isMapped = 'originalLine' in entry && entry.generatedLine === line && entry.originalSource;
    return isMapped ? { path: entry.originalSource, line: entry.originalLine + 1 } : null;
  });
}
