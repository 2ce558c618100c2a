/** Makes one text of a file and its imports, with the bundler of the user's project. The package has none. */
import { readFileSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { dirname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import type * as Vite from 'vite';
import { isCodeFile } from '../exercises/code-file';
import { readText } from '../patterns/reading/text';
import { oneLine } from '../scenario/guide-result';
import { UsageError } from './usage-error';

/** The paths in its source map start at the folder of the file. */
export interface Bundle {
  code: string;
  map: string;
}

type Bundler = (tool: unknown, entry: string, isLeftOut: (id: string) => boolean) => Promise<Bundle>;
type Hook = (which: { filter: RegExp }, run: (file: { path: string }) => object | null) => void;
interface Esbuild {
  build: (options: object) => Promise<{ outputFiles: [map: { text: string }, code: { text: string }] }>;
}

/** Bundlers read only UTF-8. Null leaves the file to them. */
function textOf(path: string): string | null {
  const read = isCodeFile(path) && !path.includes('\0') ? readText(readFileSync(path)) : null;
  return read?.ok ? read.value.text : null;
}

const withVite: Bundler = async (tool, entry, external) => {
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
    plugins: [{ name: 'any-encoding', enforce: 'pre', load: textOf }],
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
        rollupOptions: { external, output },
      } as object),
    },
  });
  const [{ code, map }] = (built as Vite.Rolldown.RolldownOutput[])[0].output;
  return { code, map: map?.toString() ?? '{ "sources": [], "mappings": "" }' };
};

const withEsbuild: Bundler = async (tool, entry, isLeftOut) => {
  const setup = ({ onResolve, onLoad }: Record<'onResolve' | 'onLoad', Hook>): void => {
    onResolve({ filter: /./ }, ({ path }) => (isLeftOut(path) ? { external: true } : null));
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

export function noModule(file: string, id: string): UsageError {
  return new UsageError(
    `${file} needs ${id}, but a node has only messages, timers and its disk. Put the logic into a file without it.`,
  );
}

/** The guest gives this one module, to programs that read Maelstrom's lines. */
export const isOfGuest = (id: string): boolean => /^(node:)?readline$/.test(id);

export async function bundle(file: string, entry: string): Promise<Bundle> {
  const found = bundlerFor(entry);
  if (!found)
    throw new UsageError(
      `${file} imports other files, and that needs vite or esbuild. Install one (npm install -D esbuild), or put the code into one file.`,
    );
  const missing: string[] = [];
  const isLeftOut = (id: string): boolean => {
    if (isBuiltin(id) && !isOfGuest(id)) missing.push(id);
    return isBuiltin(id);
  };
  const { NODE_ENV } = process.env;
  try {
    const tool = (await import(/* @vite-ignore */ pathToFileURL(found.path).href)) as { default?: unknown };
    const made = await found.bundler(tool.default ?? tool, entry, isLeftOut);
    if (missing.length === 0) return made;
  } catch (error) {
    throw new UsageError(`${file} was not bundled: ${reasonOf(error)}`, { cause: error });
  } finally {
    // Vite sets it for the whole process.
    if (NODE_ENV === undefined) delete process.env.NODE_ENV;
  }
  throw noModule(file, missing[0]);
}

/** The first error of a bundler with its place, without the drawing of the code. */
function reasonOf(error: unknown): string {
  const text = stripVTControlCharacters(error instanceof Error ? error.message : String(error));
  const first =
    text.split('\n').find((line) => !/^\s*$|failed with \d+ error|^\[plugin \S+\]/.test(line)) ?? text;
  const place = /╭─\[ ?(.+?) ?\]/.exec(text)?.[1];
  return oneLine(
    `${first.replace(/^(Error: )?\[\S+\]:? (Error: )?|\.$/g, '')}${place ? ` (${place})` : ''}.`,
  );
}
