/** The checks of the test commands: how each is run, and the one line that counts them all. */
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ensureBrowser } from './browser.mjs';
import { buildProblem, newestMs, root } from './build.mjs';
import { checkWritable, Failure, reasonIn } from './failure.mjs';
import { isBrowserTest, isUnitTest } from './files.mjs';
import { isUnfinished, UNFINISHED } from './finish.mjs';
import { narrow } from './tiers.mjs';

/** @typedef {import('./tiers.mjs').Selection} Selection */
/** @typedef {{ env?: Record<string, string>, reporter?: string }} TestOptions */

/** The port of `playwright.config.ts`. */
const PORT = 4173;

/** `.ci/run --shard 2/3` runs a third of the tests. The first shard also has lint, types and format. */
const shard = process.env.FAULTLINE_SHARD ? [`--shard=${process.env.FAULTLINE_SHARD}`] : [];
export const isFirstShard = shard.every((word) => word.startsWith('--shard=1/'));

checkWritable();
const reports = temporaryFolder();
let hasBuildFailed = false;
let passed = 0;
let failed = 0;
/** The tests that failed at first, and passed at their retry. @type {string[]} */
const flaky = [];

function temporaryFolder() {
  try {
    return mkdtempSync(join(tmpdir(), 'faultline-'));
  } catch {
    const variable = process.platform === 'win32' ? 'TEMP' : 'TMPDIR';
    throw new Failure(`The tests cannot write to "${tmpdir()}": set ${variable} to a folder of your own.`);
  }
}

/**
 * Runs a package's command line.
 * @param {string} title
 * @param {string} script path below `node_modules`
 * @param {string[]} words
 * @param {{ env?: Record<string, string>, isAlone?: boolean, explain?: (said: string) => string }} how one that is not
 * alone tells everything at its end; `explain` makes a sentence of its failure
 * @returns {Promise<boolean>}
 */
async function run(title, script, words, { env = {}, isAlone = true, explain } = {}) {
  const heading = `\n— ${title}`;
  if (isAlone) console.log(heading);
  const started = Date.now();
  const child = spawn(process.execPath, [join(root, 'node_modules', script), ...words], {
    cwd: root,
    stdio: isAlone ? 'inherit' : ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...env },
  });
  let said = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (text) => (said += text));
  const status = await new Promise((resolve) => child.on('close', resolve));
  if (!isAlone) console.log(`${heading}\n${status !== 0 && explain ? explain(said) : said.trimEnd()}`);
  console.log(`  ${status === 0 ? 'ok' : 'failed'}, ${((Date.now() - started) / 1000).toFixed(0)} s`);
  return status === 0;
}

/**
 * A check that passes or fails as a whole. It may run beside another one.
 * @param {string} title
 * @param {string} script
 * @param {string[]} words
 * @param {(said: string) => string} [explain]
 * @param {Record<string, string>} [env]
 */
async function check(title, script, words, explain, env) {
  const ok = await run(title, script, words, { isAlone: false, explain, env });
  if (ok) passed++;
  else failed++;
  return ok;
}

/**
 * Adds the counts of a report. A run without a report counts as failed.
 * @param {boolean} ok
 * @param {() => { passed: number, failed: number }} read
 */
function count(ok, read) {
  let counts;
  try {
    counts = read();
  } catch {
    counts = { passed: 0, failed: 1 };
  }
  passed += counts.passed;
  failed += counts.failed === 0 && !ok ? 1 : counts.failed;
}

/**
 * Oxlint reads the declarations that `types` has written.
 * @param {string[]} files
 */
export async function lint(files) {
  // Syntax trees are short-lived garbage, which a larger young generation collects less often.
  const env = { NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --max-semi-space-size=64` };
  await check('ESLint', 'eslint/bin/eslint.js', [...files, '--no-warn-ignored'], undefined, env);
  await check('Oxlint', 'oxlint/bin/oxlint', [...files, '--no-error-on-unmatched-pattern']);
}

/** @param {string[]} files */
export function format(files) {
  return check('Format', 'oxfmt/bin/oxfmt', ['--check', '--no-error-on-unmatched-pattern', ...files]);
}

export function types() {
  return check('Types', '@typescript/native/bin/tsc', ['-b']);
}

/** All checks that run no test. */
export async function checkSource() {
  await types();
  await lint(['.']);
  await format(['.']);
  await check('Dead code', 'knip/bin/knip.js', []);
}

/**
 * Builds the page, unless the last build is newer than all that it is made of.
 * @param drawsStories false leaves placeholders where the pictures of stories are not in the cache
 */
export async function build(drawsStories = true) {
  const page = join(root, 'dist', 'index.html');
  const sources = [
    'src',
    'public',
    'index.html',
    'docs',
    'CHANGELOG.md',
    'CONTRIBUTING.md',
    'vite.config.ts',
    'package.json',
    'package-lock.json',
  ];
  const isWhole = existsSync(page) && !isUnfinished();
  if (isWhole && sources.every((one) => newestMs(join(root, one)) < statSync(page).mtimeMs)) return;
  hasBuildFailed = !(await check(
    'Build',
    'vite/bin/vite.js',
    ['build', '--logLevel', 'error'],
    buildProblem,
    drawsStories ? {} : { FAULTLINE_UNFINISHED: UNFINISHED },
  ));
}

/**
 * @param {Selection} selection
 * @param {TestOptions} options
 */
export async function unitTests({ files, titles }, { env = {}, reporter = 'dot' } = {}) {
  const [list, report] = [join(reports, 'files.json'), join(reports, 'unit.json')];
  // Too many for a command line on Windows.
  writeFileSync(list, JSON.stringify(files));
  // A test over all labs is empty when the changes reach no lab, and a shard may get no file.
  const empty =
    'FAULTLINE_LABS' in { ...process.env, ...env } || shard.length > 0 ? ['--passWithNoTests'] : [];
  const words = [
    'run',
    ...empty,
    ...(titles === '' ? [] : [`--testNamePattern=${titles}`]),
    ...shard,
    `--reporter=${reporter}`,
    '--reporter=json',
    `--outputFile.json=${report}`,
  ];
  count(
    await run('Unit tests', 'vitest/vitest.mjs', words, { env: { ...env, FAULTLINE_FILES: list } }),
    () => {
      const { numPassedTests, numFailedTests } = JSON.parse(readFileSync(report, 'utf8'));
      return { passed: numPassedTests, failed: numFailedTests };
    },
  );
}

/**
 * Runs unit tests without printing or counting them.
 * @param {string[]} files
 * @param {string[]} options options of Vitest
 * @param {Record<string, string>} env
 * @returns {Promise<import('./failure-reporter.mjs').TestReport>}
 */
export async function runQuietly(files, options, env) {
  const [list, report] = [join(reports, 'files.json'), join(reports, 'failures.json')];
  writeFileSync(list, JSON.stringify(files));
  rmSync(report, { force: true });
  const vitest = join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const reporter = '--reporter=./src/tools/scripts/failure-reporter.mjs';
  const child = spawn(process.execPath, [vitest, 'run', '--passWithNoTests', reporter, ...options], {
    cwd: root,
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...process.env, ...env, FAULTLINE_FILES: list, FAULTLINE_REPORT: report },
  });
  let stderr = '';
  child.stderr.setEncoding('utf8').on('data', (text) => (stderr += text));
  await new Promise((resolve) => child.on('close', resolve));
  if (existsSync(report)) return JSON.parse(readFileSync(report, 'utf8'));
  return { passed: 0, failures: [{ place: 'Vitest', test: '', message: reasonIn(stderr) }] };
}

/**
 * This port if it is free, or else any free one.
 * @param {number} wanted
 * @returns {Promise<number>}
 */
function freePort(wanted) {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', (error) => (wanted === 0 ? reject(error) : resolve(freePort(0))));
    server.listen(wanted, '127.0.0.1', () => {
      const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
      server.close(() => resolve(port));
    });
  });
}

/**
 * A suite in Playwright's report.
 * @typedef {{ title: string, suites?: Suite[], specs: { title: string, tests: { status: string, projectName: string }[] }[] }} Suite
 */

/**
 * @param {Suite[]} suites
 * @returns {string[]}
 */
function flakyIn(suites) {
  return suites.flatMap(({ title, specs, suites: inner = [] }) => {
    const own = specs.flatMap((spec) =>
      spec.tests.flatMap(({ status, projectName }) =>
        status === 'flaky' ? `${spec.title} (${projectName})` : [],
      ),
    );
    return [...own, ...flakyIn(inner)].map((name) => (title === '' ? name : `${title} › ${name}`));
  });
}

/**
 * Tests the page that `build` has made.
 * @param {Selection} selection
 * @param {TestOptions} options
 */
export async function browserTests({ files, titles }, { env = {}, reporter = 'dot' } = {}) {
  if (hasBuildFailed) return;
  const missing = ensureBrowser();
  if (missing !== null) {
    console.error(`\n${missing}`);
    failed++;
    return;
  }
  const report = join(reports, 'browser.json');
  // A test over all labs is empty when the changes reach no lab.
  const words = [...files, '--pass-with-no-tests', ...(titles === '' ? [] : ['--grep', titles])];
  const port = await freePort(Number(env.PORT ?? process.env.PORT) || PORT);
  count(
    await run(
      'Browser tests',
      '@playwright/test/cli.js',
      ['test', `--reporter=${reporter},json`, ...shard, ...words],
      {
        env: { ...env, PORT: String(port), PLAYWRIGHT_JSON_OUTPUT_NAME: report, FAULTLINE_BUILT: '1' },
      },
    ),
    () => {
      const { stats, suites } = JSON.parse(readFileSync(report, 'utf8'));
      flaky.push(...flakyIn(suites));
      return { passed: stats.expected + stats.flaky, failed: stats.unexpected };
    },
  );
}

/** @param {Selection[]} selections */
export async function runUnitTests(selections) {
  for (const selection of narrow(selections, isUnitTest)) await unitTests(selection);
}

/** @param {Selection[]} selections */
export async function runBrowserTests(selections) {
  for (const selection of narrow(selections, isBrowserTest)) await browserTests(selection);
}

/** Prints the closing line, and sets the exit code. */
export function close() {
  for (const name of flaky) console.log(`Passed only at its retry: ${name}`);
  console.log(`\n${passed} passed, ${failed} failed`);
  process.exitCode = failed === 0 ? 0 : 1;
}
