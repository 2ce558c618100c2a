import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path/posix';
import react from '@vitejs/plugin-react';
import { normalizePath, type Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { canvasWithoutGliding } from './src/build/canvas.ts';
import { kindsAsData } from './src/build/kinds.ts';
import { labsToRead } from './src/build/reading.ts';
import { besideLibrary } from './src/build/library.ts';
import { loadCatalogue } from './src/build/load-catalogue.ts';
import { notices } from './src/build/notices.ts';
import { site } from './src/build/site.ts';
import { stories } from './src/build/stories/plugin.ts';
import { storiesLater } from './src/build/stories/steps-later.ts';
import { ADD_STYLES, stylesInTwo } from './src/build/styles.ts';

const POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data: blob:",
  "font-src 'self'",
  "worker-src 'self'",
  "frame-src 'self'",
  "connect-src 'self'",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

/** The content security policy as a meta element of the built page; the development server needs inline script. */
function contentSecurityPolicy(): Plugin {
  return {
    name: 'content-security-policy',
    apply: 'build',
    transformIndexHtml: () => [
      {
        tag: 'meta',
        attrs: { 'http-equiv': 'Content-Security-Policy', content: POLICY },
        injectTo: 'head-prepend',
      },
    ],
  };
}

/** A path below `src` as the name of its module. */
const src = (path: string): string => normalizePath(join(import.meta.dirname, 'src', path));

/** These, and all that they lead to. */
function reach(
  from: readonly string[],
  next: (one: string) => readonly string[],
  found = new Set<string>(),
): ReadonlySet<string> {
  for (const one of from) {
    if (found.has(one)) continue;
    found.add(one);
    reach(next(one), next, found);
  }
  return found;
}

/** Files below a folder of `src`, as paths from there. */
const below = (folder: string): string[] =>
  readdirSync(src(folder), { recursive: true, encoding: 'utf8' }).map((file) => normalizePath(file));

/**
 * For each lab the modules that it names: the kinds of its nodes, and its promises.
 * @throws Error when one has no file
 */
async function namedByLabs(): Promise<string[][]> {
  const rooms = below('nodes');
  return (await loadCatalogue()).labs.map(({ card, lab: { scenario, invariants } }) => {
    const module = (end: string): string => {
      const path = rooms.find((one) => one.endsWith(end) && one.split('/').length === 3);
      if (path === undefined)
        throw new Error(`labs/${card.id}/lab.ts names nodes/*${end}, and there is no such file.`);
      return src(`nodes/${path}`);
    };
    const kinds = scenario.nodes.map(({ kind }) => module(`/${kind}/index.ts`));
    return [...kinds, ...invariants.map((id) => module(`/promises/${id}.ts`))];
  });
}

/** Files of the worker that some labs need are called by this word and the numbers of the labs while it is built. */
const LABS = 'labs';
/** The name of the worker's first file after its entry. */
const FIRST = 'simulator';
/** What this share of all labs needs is in the first file. */
const COMMON = 0.7;
/** Modules of the room `serving`, from their names. */
const serving = (names: string): string[] => names.split(' ').map((name) => src(`nodes/serving/${name}.ts`));
/**
 * Files that many labs share, each with these modules and what they import. Divided by labs they would be many small
 * files, which are compressed badly.
 */
const SHARED_FILES = {
  [FIRST]: [
    ...serving('acknowledged evenly http late-params load-answer overload-params routes senders subscribing'),
    ...['bulkhead/index.ts', 'machine/index.ts', 'machine/stand-in.ts'].map((one) => src(`patterns/${one}`)),
  ],
  cards: [
    src('worker/insides.ts'),
    ...serving('insides/contract insides/log insides/notes insides/own-entries insides/seats insides/times'),
  ],
};

/**
 * Divides the worker into files by the labs that need a module to run: what the same labs need is one file, and what
 * most labs need is in the first. So a lab asks for few files, with little in them that it has no use for. What no lab
 * needs to run is divided as usual.
 */
function filesByLab(): Plugin {
  const fileOf = new Map<string, string>();
  return {
    name: 'files-by-lab',
    async buildEnd() {
      const importsOf = (id: string): readonly string[] => this.getModuleInfo(id)?.importedIds ?? [];
      const entries = [...this.getModuleIds()].filter((id) => this.getModuleInfo(id)?.isEntry);
      // Other workers, such as that of SQLite, run no lab.
      if (!entries.includes(src('worker/main.ts'))) return;
      const place = (file: string, roots: readonly string[]): void => {
        for (const id of reach(roots, importsOf)) if (!fileOf.has(id)) fileOf.set(id, file);
      };
      const labs = await namedByLabs();
      const users = new Map<string, number[]>();
      for (const [lab, named] of labs.entries())
        for (const id of reach(named, importsOf)) users.set(id, [...(users.get(id) ?? []), lab]);
      const common = [...users].filter(([, by]) => by.length >= COMMON * labs.length).map(([id]) => id);
      // The entry stays a file of its own: see `worker/main.ts`.
      place(FIRST, [...entries.flatMap(importsOf), ...common]);
      for (const [file, roots] of Object.entries(SHARED_FILES)) place(file, roots);
      for (const [id, by] of users) if (!fileOf.has(id)) fileOf.set(id, `${LABS} ${by.join()}`);
    },
    outputOptions: (options) => ({
      ...options,
      comments: false,
      // The first file lists all files of labs and of rooms, so their names are short.
      chunkFileNames: ({ name, moduleIds }) =>
        name.startsWith(LABS) || moduleIds.every((id) => id.startsWith(src('nodes')))
          ? 'assets/[hash].js'
          : 'assets/[name]-[hash].js',
      codeSplitting: {
        includeDependenciesRecursively: false,
        groups: [{ name: (id) => fileOf.get(id) ?? null, debugName: 'by lab' }],
      },
    }),
  };
}

/**
 * Imports the first of these files of this folder, and fetches all before, each once; an error when one does not come.
 * @param withStyles the later styles are fetched too, and applied before the code runs
 */
const importLater = (withStyles: boolean): string => `${withStyles ? ADD_STYLES : ''}
const importLater=async(...wanted)=>{
await Promise.all([...wanted.map((one)=>laterFiles[one])${withStyles ? ',laterStyles' : ''}].map(async(file)=>{
const{href}=new URL(file,import.meta.url),had=self.fetched??=new Set;
if(had.has(href))return;
const missing=()=>{throw new Error(file+" could not be loaded.")};
const found=await fetch(href).catch(missing);
if(!found.ok||!/(java|ecma)script|css/.test(found.headers.get("content-type")))missing();
await found.arrayBuffer().catch(missing);
had.add(href)}));
${withStyles ? 'await addStyles();' : ''}
return import("./"+laterFiles[wanted[0]])};`;

/**
 * What is imported later is fetched before, with all that it needs. So the files come at the same time: a chunk would
 * ask for the chunks it imports when it has come itself, and they for theirs. And it can be tried again: many browsers
 * remember for good that a module did not come, but not that a file did not.
 */
function fetchBeforeImport(of: 'page' | 'worker'): Plugin {
  return {
    name: 'fetch-before-import',
    // Node has its files at hand.
    apply: (_config, { command, isSsrBuild }) => command === 'build' && isSsrBuild !== true,
    enforce: 'post',
    generateBundle(_options, bundle) {
      const importsOf = (file: string): readonly string[] => {
        const chunk = bundle[file];
        return chunk.type === 'chunk' ? chunk.imports : [];
      };
      for (const chunk of Object.values(bundle)) {
        if (chunk.type !== 'chunk') continue;
        const here = reach([chunk.fileName], importsOf);
        const folder = dirname(chunk.fileName);
        const files: string[] = [];
        const placeOf = (file: string): number => {
          const at = files.indexOf(file);
          return at < 0 ? files.push(file) - 1 : at;
        };
        const code = chunk.code.replace(/\bimport\([`'"]\.\/([\w.-]+\.js)[`'"]\)/g, (whole, file: string) => {
          // The guest's sources are texts in the bundle, and their types name files in the same way.
          if (!(`${folder}/${file}` in bundle)) return whole;
          const needed = [...reach([`${folder}/${file}`], importsOf)].filter((other) => !here.has(other));
          const names = new Set([file, ...needed.map((other) => basename(other))]);
          return `importLater(${[...names].map(placeOf).join()})`;
        });
        if (files.length === 0) continue;
        const names = `const laterFiles="${files.join(' ')}".split(" ");`;
        chunk.code = `${names}${importLater(of === 'page' && chunk.isEntry).replaceAll('\n', '')}\n${code}`;
      }
    },
  };
}

/**
 * The worker compiles machines to tables and never runs one, so a few lines stand in for the 12 KiB of XState. The
 * development server takes XState itself: plugins of the worker are for its build alone.
 */
function machinesWithoutXState(): Plugin {
  return {
    name: 'machines-without-xstate',
    enforce: 'pre',
    resolveId: (id) => (id === 'xstate' ? src('patterns/machine/stand-in.ts') : null),
  };
}

/** Unit tests compile a module anew that is made of other files: its own source does not tell when they change. */
function listsStayFresh(): Plugin {
  return {
    name: 'lists-stay-fresh',
    configureVitest: ({ experimental_defineCacheKeyGenerator: defineKey }) => {
      defineKey(({ id, sourceCode }) =>
        sourceCode.includes('import.meta.glob') || /\?(story|code)$/.test(id) ? false : undefined,
      );
    },
  };
}

/** What is known only inside the function that the test runner makes of a module. */
const SETTLE = `
for (const [name, value] of Object.entries(__vite_ssr_exports__))
  if (value !== undefined) Object.defineProperty(__vite_ssr_exports__, name, { value });
Object.create(__vite_ssr_exports__);`;

/**
 * In unit tests every use of an imported name calls a getter: simulations take two to four times as long. So once a
 * module has run, its exports are made plain values, and the object that holds them a prototype, which engines keep
 * in a form that is fast to read. No module may export a variable that changes.
 */
function exportsAreValues(): Plugin {
  return {
    name: 'exports-are-values',
    enforce: 'post',
    apply: (_config, { mode }) => mode === 'test',
    transform: (code, id) => (/\/src\/.+\.tsx?$/.test(id) ? { code: code + SETTLE, map: null } : undefined),
  };
}

/** All unit tests, or those that a test command has listed in a file. */
function testFiles(): string[] {
  const list = process.env.FAULTLINE_FILES;
  return list === undefined
    ? ['src/**/*.test.{ts,tsx}']
    : (JSON.parse(readFileSync(list, 'utf8')) as string[]);
}

const { ofWorker, ofPage } = notices();
const { version } = JSON.parse(readFileSync(src('../package.json'), 'utf8')) as { version: string };

/** The name of a class: its own, and a mark of its file. All classes of a file end alike, which packs well. */
function scopedName(name: string, _file: string, css: string): string {
  return `_${name}_${createHash('sha1').update(css).digest('hex').slice(0, 6)}`;
}

export default defineConfig(({ mode, isSsrBuild }) => ({
  base: './',
  define: isSsrBuild === true ? { 'import.meta.env.VERSION': JSON.stringify(version) } : {},
  plugins: [
    react(),
    labsToRead(),
    kindsAsData(),
    canvasWithoutGliding(),
    contentSecurityPolicy(),
    stylesInTwo(),
    fetchBeforeImport('page'),
    besideLibrary(),
    listsStayFresh(),
    exportsAreValues(),
    ...(isSsrBuild === true && mode !== 'package' ? [] : [ofPage()]),
    ...(isSsrBuild === true
      ? []
      : [
          site(process.env.SITE_URL),
          storiesLater(process.env.FAULTLINE_UNFINISHED) ?? stories(process.env.SITE_URL),
        ]),
  ],
  css: { modules: { generateScopedName: scopedName } },
  worker: {
    format: 'es',
    // Reading a field has no effect in the simulator, so unused tables that are made of others are left out.
    rolldownOptions: { treeshake: { propertyReadSideEffects: false } },
    plugins: () => [filesByLab(), fetchBeforeImport('worker'), machinesWithoutXState(), ofWorker()],
  },
  // The package has no dependencies.
  ssr: { noExternal: mode === 'package' ? true : undefined },
  build:
    isSsrBuild === true
      ? {
          target: 'node20',
          copyPublicDir: false,
          rolldownOptions: {
            output: {
              banner: '#!/usr/bin/env node',
              entryFileNames: 'main.js',
              // Constants stay constants, as in the worker: the engine folds them into what it compiles.
              topLevelVar: false,
            },
          },
        }
      : {
          target: 'es2022',
          assetsInlineLimit: 0,
          // See `fetchBeforeImport` and `stylesInTwo`. Styles in one piece keep their order.
          modulePreload: false,
          cssCodeSplit: false,
          rolldownOptions: {
            // Components of packages that nobody uses are left out.
            treeshake: { manualPureFunctions: ['memo', 'forwardRef', 'createContext'] },
            // What the gallery starts with is one file, and what a run needs is another: together it is compressed better.
            output: {
              codeSplitting: {
                groups: [
                  { name: 'start', tags: ['$initial'] },
                  { name: 'running', test: /pages[\\/]running\.ts$/ },
                ],
              },
            },
          },
        },
  test: {
    include: testFiles(),
    environment: 'node',
    // Other style sheets are empty in tests. Pictures of stories take their colours from this one.
    css: { include: [/tokens\.css\?raw$/] },
    // All cores: by itself it leaves one of them idle.
    maxWorkers: '100%',
    // Files share the modules of their worker: loading every kind anew for each takes longer than most tests.
    isolate: false,
    // Modules are read again from `node_modules` as long as their source is the same: half the time of a small run.
    experimental: { fsModuleCache: true },
    // A machine that does much else at the same time is slow, not wrong.
    testTimeout: 30_000,
    setupFiles: ['src/kernel/testing/setup.ts', 'src/scenario/testing/setup.ts'],
  },
}));
