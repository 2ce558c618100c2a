/**
 * The tests that changed files can reach. A recorded result holds until its test is reached, so in doubt it is.
 *
 * Globs lead from nearly every test to every kind and lab. So there are two steps: the *users* of a file import it,
 * read it or have its name in a string, and its *reach* also has what the globs and the build lead to.
 */
import { isBrowserTest, isTest, isUnitTest } from './files.mjs';
import { PAGE, readProject, spread, usersOf } from './project.mjs';

/** @typedef {import('./project.mjs').Project} Project */

/** Modules that are loaded by name; the name stands in the first group that matches. */
const NAMED =
  /^src\/(?:nodes\/[^/]+\/(?:invariants\/([^/.]+)\.ts|([^/]+)\/(?:index|display|detail)\.ts)|app\/views\/([^/]+)\/index\.tsx)$/;
/** The tests of one lab or one module of nodes, which name all kinds and labs that they load. */
const NAMES_WHAT_IT_LOADS = /^src\/(labs|nodes)\/(?!(testing|toolkit|display|outages|talks)\/)[^/]+\//;
/** A test that goes through all labs. */
const GOES_THROUGH_LABS = /\b(labEntries|testedLabs|labsForLaws|systemIds)\b/;
/** A test that goes through all kinds, or through other things that a lab or a kind adds to. */
const GOES_THROUGH_ALL =
  /\b(nodeKinds\.(keys|values)|kindNames|invariantIds)\b|\.\.\.nodeKinds|of (labs|nodeKinds)\b|import\.meta\.glob|readdirSync/;
/** What all unit tests are run with, and the page is built with. */
const SETS_UP_ALL =
  /^((package|package-lock|tsconfig)\.json|vite\.config\.ts|src\/tools\/typescript\/.*|src\/tools\/vite-plugins\/(?!stories\/|.*\.test\.).*)$/;
const SETS_UP_UNIT_TESTS = /^src\/.*\/testing\/setup\.ts$/;
const SETS_UP_BROWSER_TESTS = /^(playwright\.config\.ts|src\/tools\/scripts\/browser\.mjs)$/;
const READS_STORIES = 'src/tools/vite-plugins/stories/load.ts';
/** What a module builds or has built when its code matches. @type {[RegExp, string[]][]} */
const BUILDS = [
  [/'virtual:(kind-specs|variant-names|search-entries)'/, ['src/tools/vite-plugins/catalogue.ts']],
  [
    /'virtual:search-entries'/,
    ['entries.ts', 'plugin.ts'].map((one) => `src/tools/vite-plugins/search/${one}`),
  ],
  [/sim\.mjs'|\bsim\(/, ['src/cli/main.ts', 'src/tools/sim.mjs']],
  [/'(pack|clone)'/, [PAGE]],
];

/** @param {string} file @returns {string | undefined} the folder of `src/labs` that it is in */
const folderOf = (file) => /^src\/labs\/(?!testing\/)([^/]+)\//.exec(file)?.[1];
/** @param {string} file @returns {string | undefined} the lab or outage that it is a part of */
export const labOf = (file) =>
  isTest(file) ? undefined : (/^src\/labs\/outages\/([^/]+)\//.exec(file)?.[1] ?? folderOf(file));

/** @param {string} file */
export const isStory = (file) => labOf(file) !== undefined && file.endsWith('.md');
/** @param {string} file */
export const setsUpAll = (file) => SETS_UP_ALL.test(file);
/** @param {string} test */
const isOfArchitecture = (test) => test.startsWith('src/tools/architecture-tests/');

/** @param {(file: string, code: string) => boolean} isSource @returns {string[]} the tests that are or import one */
function testsUsing(isSource) {
  const { code, importers } = readProject();
  const sources = [...code].flatMap(([file, text]) => (isSource(file, text) ? file : []));
  return [...spread(sources, importers)].filter(isTest).sort();
}

/**
 * The tests whose code, or that of a module that they import, matches. A test runner would have to load all files.
 * @param {RegExp} pattern
 */
export const testsWith = (pattern) => testsUsing((_file, code) => pattern.test(code));

/** @param {string} module */
export const testsImporting = (module) => testsUsing((file) => file === module);

/**
 * The unit tests in the folder of a lab, and the files that have tests over all labs.
 * @param {string} id
 */
export function testsOfLab(id) {
  const { code, tests } = readProject();
  const unit = tests.filter(isUnitTest);
  return {
    own: unit.filter((test) => folderOf(test) === id),
    shared: unit.filter((test) => folderOf(test) !== id && GOES_THROUGH_LABS.test(code.get(test) ?? '')),
  };
}

/**
 * The modules that use a file directly.
 * @param {string} file
 * @param {Project} project
 */
export function directUsers(file, { importers, namers, globbers, tests }) {
  const [name, lab] = [NAMED.exec(file)?.slice(1).find(Boolean), labOf(file)];
  if (name === undefined && lab === undefined) return [...importers(file), ...globbers(file)];
  const users = [...importers(file), ...globbers(file).filter(isTest)];
  if (lab === undefined) return [...users, ...namers(name ?? '')];
  // Labs name one another only to lead there.
  const ofLab = namers(lab).filter((user) => labOf(user) === undefined);
  return [...users, ...ofLab, ...tests.filter((test) => folderOf(test) === folderOf(file))];
}

/**
 * A lab names its views, but no unit test of a lab draws them.
 * @param {string} file
 * @param {string} user
 */
const isUsedInNode = (file, user) => !file.startsWith('src/app/views/') || !user.startsWith('src/labs/');

/**
 * The tests that go through all labs or kinds, by themselves or with a helper.
 * @param {Project} project
 */
function testsOverAll({ code, tests, importers }) {
  const helpers = [...code].flatMap(([file, text]) =>
    file.includes('/testing/') && /(?<!const )\btestedLabs\b/.test(text) ? file : [],
  );
  return new Set([
    ...tests.filter((test) =>
      [GOES_THROUGH_LABS, GOES_THROUGH_ALL].some((words) => words.test(code.get(test) ?? '')),
    ),
    ...helpers.flatMap(importers).filter((test) => !NAMES_WHAT_IT_LOADS.test(test)),
  ]);
}

/**
 * The unit tests that use changed files, directly or through others.
 * @param {string[]} changed paths from the root of the project
 * @param {Project} project
 */
export function unitTestsUsing(changed, project) {
  const unit = project.tests.filter(isUnitTest);
  if (changed.some((file) => setsUpAll(file) || SETS_UP_UNIT_TESTS.test(file))) return unit;
  // All labs have files of the same names, and a test of one lab reads only its own.
  const reading = changed.flatMap((file) =>
    project.readers(file).filter((one) => !labOf(file) || (isTest(one) && !NAMES_WHAT_IT_LOADS.test(one))),
  );
  const used = spread([...changed, ...reading], (file) =>
    directUsers(file, project).filter((user) => isUsedInNode(file, user)),
  );
  const addsToAll = [...used].some(
    (file) => labOf(file) ?? (file.startsWith('src/nodes/') && NAMED.test(file)),
  );
  const overAll = addsToAll ? testsOverAll(project) : new Set();
  const isOfSource = changed.some((file) => /^(src|e2e)\//.test(file));
  return unit.filter((test) => used.has(test) || overAll.has(test) || (isOfSource && isOfArchitecture(test)));
}

/**
 * All tests whose result the changes can alter.
 * @param {string[]} changed paths from the root of the project
 * @param {Project} project
 * @returns {{ unit: string[], browser: string[] }}
 */
export function reachedBy(changed, project = readProject()) {
  const { code, tests, globbers, readers } = project;
  // All specs import `support.ts`, and few call its `sim`.
  const builders = usersOf(code, (file, text) =>
    BUILDS.flatMap(([words, files]) => (file !== 'e2e/support.ts' && words.test(text) ? files : [])),
  );
  /** @param {string} file */
  const next = (file) => [
    ...directUsers(file, project),
    ...globbers(file),
    ...builders(file),
    ...(isStory(file) ? [READS_STORIES] : []),
  ];
  const starts = [...changed, ...changed.flatMap(readers)];
  const inBrowser = spread(starts, next);
  const inNode = spread(starts, (file) => next(file).filter((user) => isUsedInNode(file, user)));
  const using = new Set(unitTestsUsing(changed, project));
  const overAll = changed.some(labOf) ? testsOverAll(project) : new Set();
  const isAll = changed.some((file) => setsUpAll(file) || SETS_UP_BROWSER_TESTS.test(file));
  return {
    unit: tests
      .filter(isUnitTest)
      .filter((test) => using.has(test) || (inNode.has(test) && !NAMES_WHAT_IT_LOADS.test(test))),
    browser: tests.filter(isBrowserTest).filter((test) => isAll || inBrowser.has(test) || overAll.has(test)),
  };
}
