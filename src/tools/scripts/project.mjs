/** The files of the project and which of them use which, read from their text. */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { root } from './failure.mjs';
import { filesBelow, isTest } from './files.mjs';
import { IMPORT, importsOf } from './imports.mjs';

/**
 * @typedef {object} Project
 * @property {Map<string, string>} code the text of each module, without its comments
 * @property {string[]} tests
 * @property {(file: string) => string[]} importers the modules that import a file, or start it as a program
 * @property {(name: string) => string[]} namers the labs and tests that have this name in a string
 * @property {(file: string) => string[]} globbers the modules with a glob that matches a file
 * @property {(file: string) => string[]} readers the tests and their helpers that may read a file from the disk
 */

const COMMENT = /^ *(\/\/|\/?\*).*/gm;
const STRING = /'[^'\n]*'|`[^`]*`/g;
const GLOB = /import\.meta\.glob(?:<.*>)?\(\s*(\[[^\]]*\]|'[^']*')/g;
const STYLE_IMPORT = /(?:@import|composes:.* from) '(\.[^']+)'/g;
const LISTS_ALL = /readdirSync\(.*recursive/;
/** The files that name labs and kinds. In others, `cache` or `queue` is just a word. */
const NAMES_THEM = /^src\/(labs|tools\/benchmarks)\/|\/testing\/|\.test\.|^e2e\//;
const IS_FOR_TESTS = /\/testing\/|\.test\.|^e2e\//;
/** The files of the manual and the stories, and the tests that read all of them, also as entries of the search. */
const IN_MANUAL = /^docs\/|\.md$/;
const READS_MANUAL =
  /\/(architecture-tests\/(links|documents)|manual\/pages|features\/(search|help)\/.+)\.test\.|\/(manual|search)\.spec\./;
/** The entry of the page, and the files that the build adds to it. */
export const PAGE = 'src/app/main.tsx';
const BESIDE_PAGE = /^(public\/|index\.html$|src\/tools\/vite-plugins\/stories\/(?!.*\.test\.))/;
/** Programs that tests or the page start, and that no import shows. */
const STARTS = new Map([
  ['src/cli/testing/sim.ts', ['src/cli/main.ts', 'src/tools/scripts/build.mjs']],
  [
    'src/cli/package.test.ts',
    ['src/cli/main.ts', 'src/library/main.ts', 'src/library/thread.ts', 'src/tools/scripts/package.mjs'],
  ],
  [
    'src/tools/scripts/lab-commands.test.ts',
    [
      'src/tools/scripts/lab-new.mjs',
      'src/tools/scripts/lab-check.mjs',
      ...filesBelow('src/labs/testing/template'),
    ],
  ],
  [PAGE, ['src/worker/main.ts', 'src/offline/service-worker.ts']],
  ['e2e/figures.spec.ts', ['src/figures/live/page.ts']],
  ['e2e/support.ts', [PAGE]],
]);

/** @type {Project | undefined} */
let present;

/** The modules of source and browser tests. They are read once. */
export function readProject() {
  if (present) return present;
  const modules = [...filesBelow('src'), ...filesBelow('e2e')].filter((file) =>
    /\.(tsx?|mjs|css)$/.test(file),
  );
  present = projectOf(new Map(modules.map((file) => [file, readFileSync(join(root, file), 'utf8')])));
  return present;
}

/**
 * @param {Map<string, string>} texts the text of each module
 * @returns {Project}
 */
export function projectOf(texts) {
  const code = new Map([...texts].map(([file, text]) => [file, text.replace(COMMENT, '')]));
  const tests = [...code.keys()].filter(isTest);
  // An import counts even if its file is gone, so that a deleted file has its users.
  const importers = usersOf(code, (file, text) => [
    ...importsOf(file, text, () => true),
    ...[...text.matchAll(STYLE_IMPORT)].map(([, path]) => posix.join(posix.dirname(file), path)),
    ...(STARTS.get(file) ?? []),
  ]);
  const globs = [...code].flatMap(([file, text]) => globsIn(file, text));
  /** The path of an import is none that a test reads. @type {[string, string][]} */
  const forTests = [...code]
    .filter(([file]) => IS_FOR_TESTS.test(file))
    .map(([file, text]) => [file, text.replace(/ from '[^']*';/g, '')]);
  const readingFiles = forTests.filter(([, text]) => text.includes('readFileSync'));
  return {
    code,
    tests,
    importers: (file) => (BESIDE_PAGE.test(file) ? [PAGE, ...importers(file)] : importers(file)),
    namers: usersOf(code, namesIn),
    globbers: (file) => globs.filter(({ matches }) => matches(file)).map(({ owner }) => owner),
    readers: (file) =>
      [
        ...readersOfText(file, readingFiles),
        ...(/\.(tsx?|mjs)$/.test(file) ? [] : readersOfData(file, forTests)),
      ].map(([reader]) => reader),
  };
}

/**
 * @param {Map<string, string>} code
 * @param {(file: string, text: string) => string[]} usedBy
 * @returns {(used: string) => string[]}
 */
export function usersOf(code, usedBy) {
  /** @type {Map<string, string[]>} */
  const users = new Map();
  for (const [file, text] of code)
    for (const used of new Set(usedBy(file, text))) {
      if (!users.has(used)) users.set(used, []);
      users.get(used)?.push(file);
    }
  return (used) => users.get(used) ?? [];
}

/** @param {string} file @param {string} text */
function namesIn(file, text) {
  const strings = NAMES_THEM.test(file) ? (text.replace(IMPORT, "'").match(STRING) ?? []) : [];
  return strings.flatMap((one) => (file.startsWith('e2e/') ? one.split(/[^\w-]/) : [one.slice(1, -1)]));
}

/** @param {string} owner @param {string} text */
function globsIn(owner, text) {
  return [...text.matchAll(GLOB)].map(([, list]) => {
    const patterns = (list.match(STRING) ?? []).map((one) => one.slice(1, -1));
    const wanted = patterns.filter((one) => !one.startsWith('!')).map((one) => globPattern(owner, one));
    const unwanted = patterns
      .filter((one) => one.startsWith('!'))
      .map((one) => globPattern(owner, one.slice(1)));
    /** @param {string} file */
    const matches = (file) => wanted.some((one) => one.test(file)) && !unwanted.some((one) => one.test(file));
    return { owner, matches };
  });
}

/** @type {Record<string, string>} */
const WILDCARDS = { '**/': '(.*/)?', '*': '[^/]*', '{': '(', ',': '|', '}': ')', '.': '\\.' };

/** @param {string} owner @param {string} glob */
function globPattern(owner, glob) {
  const path = glob.startsWith('**') ? glob : posix.join(posix.dirname(owner), glob);
  return new RegExp(`^${path.replace(/\*\*\/|[*{,}.]/g, (part) => WILDCARDS[part])}$`);
}

/**
 * Any file is read by the tests that have its path, or that list all files of its layer.
 * @param {string} file
 * @param {[reader: string, code: string][]} readers
 */
function readersOfText(file, readers) {
  const layer = isTest(file) ? undefined : /^src\/[^/]+\//.exec(file)?.[0];
  return readers.filter(
    ([reader, text]) => text.includes(file) || (layer && reader.startsWith(layer) && LISTS_ALL.test(text)),
  );
}

/**
 * Data is read by the tests beside it, and by those that name it or its folder.
 * @param {string} file
 * @param {[reader: string, code: string][]} readers
 */
function readersOfData(file, readers) {
  const folder = posix.basename(posix.dirname(file));
  const names = [
    posix.basename(file),
    ...(folder === '.' ? [] : [`/${folder}'`, `${folder}/\${`, `, '${folder}',`, `, '${folder}')`]),
    ...(file.endsWith('.css') ? ["'.css'", '\\.css'] : []),
  ];
  return readers.filter(
    ([reader, text]) =>
      (isTest(reader) && posix.dirname(reader) === posix.dirname(file)) ||
      (IN_MANUAL.test(file) && READS_MANUAL.test(reader)) ||
      names.some((name) => text.includes(name)),
  );
}

/**
 * These files, and all that they lead to.
 * @param {string[]} starts
 * @param {(file: string) => string[]} next
 */
export function spread(starts, next) {
  const reached = new Set(starts);
  for (const file of reached) for (const other of next(file)) reached.add(other);
  return reached;
}
