/**
 * The tests that changed files can reach. Imports alone do not tell: globs lead from every test to every kind. So a
 * file also depends on the kinds, invariants, views and labs whose names it has in a string.
 */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { root } from './build.mjs';
import { filesBelow, isTest } from './files.mjs';
import { IMPORT, importsOf } from './imports.mjs';

const COMMENT = /^ *(\/\/|\/?\*).*/gm;
const STRING = /'[^'\n]*'|`[^`]*`/g;
/** Modules that a glob finds; the name stands in the first group that matches. */
const NAMED =
  /^src\/(?:nodes\/[^/]+\/(?:invariants\/([^/.]+)\.ts|([^/]+)\/(?:index|display|detail)\.ts)|app\/views\/([^/]+)\/index\.tsx)$/;
/** The files that name such modules. In others, `cache` or `queue` is just a word. */
const NAMES_THEM = /^src\/(labs|tools\/benchmarks)\/|\/testing\/|\.test\.|^e2e\//;
/** A test that goes through all labs. */
const GOES_THROUGH_LABS = /\b(labEntries|testedLabs|labsForLaws|systemIds)\b/;
/** A test that goes through all kinds, or through other things that a lab or a kind adds to. */
const GOES_THROUGH_ALL =
  /\b(nodeKinds\.(keys|values)|kindNames|invariantIds)\b|\.\.\.nodeKinds|of (labs|nodeKinds)\b|import\.meta\.glob|readdirSync/;
/** What all tests are run or built with. */
const SETS_UP_ALL =
  /^([^/]+\.(json|ts|js|html)|src\/tools\/typescript\/.*|src\/tools\/vite-plugins\/(?!.*\.test\.).*|src\/.*\/testing\/setup\.ts)$/;
/** The files of the manual, and the tests that read all of them. */
const IN_MANUAL = /^(docs\/|[^/]+\.md$)/;
const READS_MANUAL = /\/(architecture-tests\/(links|documents)\.test|manual\/pages\.test|manual\.spec)\.ts$/;
/** Programs that tests or guests start, and that no import shows. */
const STARTS = new Map([
  ['src/cli/testing/sim.ts', ['src/cli/main.ts', 'src/tools/scripts/build.mjs']],
  [
    'src/cli/package.test.ts',
    ['src/cli/main.ts', 'src/library/main.ts', 'src/library/thread.ts', 'src/tools/scripts/package.mjs'],
  ],
  ['src/nodes/own-code/guest/link.ts', filesBelow('src').filter((file) => /\/guest\/.+\.js$/.test(file))],
  [
    'src/tools/scripts/lab-commands.test.ts',
    [
      'src/tools/scripts/lab-new.mjs',
      'src/tools/scripts/lab-check.mjs',
      ...filesBelow('src/labs/testing/template'),
    ],
  ],
  ['e2e/figures.spec.ts', ['src/figures/live/page.ts']],
  ['e2e/support.ts', ['src/app/main.tsx', 'src/worker/main.ts', 'src/offline/service-worker.ts']],
]);

/** @param {string} file */
const labOf = (file) => /^src\/labs\/(?!testing\/)([^/]+)\//.exec(file)?.[1];

/**
 * For each file and each name, the files that depend on it.
 * @param {Map<string, string>} texts
 * @param {Set<string>} files
 */
function usersOf(texts, files) {
  /** @type {Map<string, string[]>} */
  const users = new Map();
  for (const [file, text] of texts) {
    const used = importsOf(file, text, (path) => files.has(path));
    const strings = NAMES_THEM.test(file)
      ? (text.replace(COMMENT, '').replace(IMPORT, "'").match(STRING) ?? [])
      : [];
    const names = strings.flatMap((one) =>
      file.startsWith('e2e/') ? one.split(/[^\w-]/) : [one.slice(1, -1)],
    );
    for (const one of new Set([...used, ...(STARTS.get(file) ?? []), ...names.map((name) => `name ${name}`)]))
      users.set(one, [...(users.get(one) ?? []), file]);
  }
  return users;
}

/** All files of source and browser tests, and the texts of those with code. */
function readProject() {
  const there = [...filesBelow('src'), ...filesBelow('e2e')];
  const code = there.filter((file) => /\.(tsx?|mjs)$/.test(file));
  return { there, texts: new Map(code.map((file) => [file, readFileSync(join(root, file), 'utf8')])) };
}

/** @param {(file: string, text: string) => boolean} isSource @returns {string[]} the tests that are or import one */
function testsUsing(isSource) {
  const { there, texts } = readProject();
  const users = usersOf(texts, new Set(there));
  const sources = [...texts].flatMap(([file, text]) => (isSource(file, text) ? file : []));
  return [...spread(sources, (file) => users.get(file) ?? [])].filter(isTest).sort();
}

/**
 * The tests whose code, or that of a module that they import, matches. A test runner would have to load all files.
 * @param {RegExp} pattern
 */
export const testsWith = (pattern) => testsUsing((_file, text) => pattern.test(text.replace(COMMENT, '')));

/** @param {string} module */
export const testsImporting = (module) => testsUsing((file) => file === module);

/**
 * The unit tests in the folder of a lab, and the files that have tests over all labs.
 * @param {string} id
 */
export function testsOfLab(id) {
  const tests = [...readProject().texts].filter(([file]) => isTest(file) && file.startsWith('src/'));
  const shared = tests.filter(([file, text]) => labOf(file) !== id && GOES_THROUGH_LABS.test(text));
  return {
    own: tests.map(([file]) => file).filter((file) => labOf(file) === id),
    shared: shared.map(([file]) => file),
  };
}

/**
 * @param {string[]} changed paths from the root of the project
 * @returns {{ unit: string[], browser: string[], labs: string[] | null }} `labs` is null for all of them
 */
export function reachedBy(changed) {
  const { there, texts } = readProject();
  const tests = [...texts.keys()].filter(isTest);
  const users = usersOf(texts, new Set([...there, ...changed]));
  const starts = [...changed, ...changed.flatMap((file) => readersOf(file, tests, texts))];
  /** @param {string} file */
  const importers = (file) => users.get(file) ?? [];
  /** @param {string} file */
  const dependants = (file) => {
    const name = NAMED.exec(file)?.slice(1).find(Boolean);
    const lab = isTest(file) ? undefined : labOf(file);
    const ofName = name === undefined ? [] : importers(`name ${name}`);
    if (lab === undefined) return [...importers(file), ...ofName];
    // Labs name one another only to lead there.
    const ofLab = importers(`name ${lab}`).filter((user) => isTest(user) || !labOf(user));
    return [...importers(file), ...ofLab, ...tests.filter((test) => labOf(test) === lab)];
  };
  const inBrowser = spread(starts, dependants);
  // No unit test of a lab draws its views.
  const inNode = spread(starts, (file) => (file.startsWith('src/app/') ? importers(file) : dependants(file)));
  // What a test of all labs imports, such as the kernel, is part of the run of each.
  const imported = spread(changed, importers);

  const isAll = changed.some((file) => SETS_UP_ALL.test(file));
  /** @param {string} test @param {RegExp} words */
  const has = (test, words) => words.test(texts.get(test) ?? '');
  /** @param {string} test */
  const goesThroughAll = (test) => has(test, GOES_THROUGH_LABS) || has(test, GOES_THROUGH_ALL);
  /** @param {Set<string>} reached */
  const labsIn = (reached) => [
    ...new Set([...reached].flatMap((file) => (isTest(file) ? [] : (labOf(file) ?? [])))),
  ];
  /** @param {Set<string>} reached @param {string} folder */
  const testsIn = (reached, folder) => {
    const isFound =
      labsIn(reached).length > 0 ||
      [...reached].some((file) => file.startsWith('src/nodes/') && NAMED.test(file));
    return tests.filter(
      (test) => test.startsWith(folder) && (isAll || reached.has(test) || (isFound && goesThroughAll(test))),
    );
  };
  const habits = changed.some((file) => file.startsWith('src/'))
    ? tests.filter((test) => test.startsWith('src/tools/architecture-tests/'))
    : [];
  const isEveryLab = isAll || tests.some((test) => imported.has(test) && has(test, /\btestedLabs\b/));
  return {
    unit: [...new Set([...testsIn(inNode, 'src/'), ...habits])],
    browser: testsIn(inBrowser, 'e2e/'),
    labs: isEveryLab ? null : labsIn(inBrowser).sort(),
  };
}

/**
 * These files, and all that they lead to.
 * @param {string[]} starts
 * @param {(file: string) => string[]} next
 */
function spread(starts, next) {
  const reached = new Set(starts);
  for (const file of reached) for (const other of next(file)) reached.add(other);
  return reached;
}

/**
 * The tests that may read a file of data or text: those beside it, and those that name it or its folder.
 * @param {string} file
 * @param {string[]} tests
 * @param {Map<string, string>} texts
 */
function readersOf(file, tests, texts) {
  if (texts.has(file) || labOf(file) !== undefined) return [];
  if (file.startsWith('public/')) return ['e2e/support.ts'];
  const [folder, name] = [posix.dirname(file), posix.basename(file)];
  const names = [name, `/${posix.basename(folder)}'`, ...(file.endsWith('.css') ? ['.css'] : [])];
  return tests.filter(
    (test) =>
      (IN_MANUAL.test(file) && READS_MANUAL.test(test)) ||
      posix.dirname(test) === folder ||
      names.some((one) => texts.get(test)?.includes(one)),
  );
}
