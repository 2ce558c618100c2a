/** The Playwright reporter of a resumable run. A file ends with its last test, in all projects. */
import { basename } from 'node:path';
import { endFile } from './progress.mjs';

/** @typedef {import('@playwright/test/reporter').TestCase} TestCase */

/** @param {TestCase} test its path is that of the file that runs it, even if a helper defines it */
function pathOf(test) {
  let suite = test.parent;
  while (suite.type !== 'file' && suite.parent) suite = suite.parent;
  return suite.location?.file ?? test.location.file;
}

/** @param {TestCase} test */
function hasEnded(test) {
  const { status } = test.results.at(-1) ?? {};
  if (status === undefined || status === 'interrupted') return false;
  return status === test.expectedStatus || test.results.length > test.retries;
}

export default class BrowserProgressReporter {
  /** @type {TestCase[]} */
  tests = [];
  /** @type {Set<TestCase>} */
  ended = new Set();

  /**
   * @param {unknown} _config
   * @param {import('@playwright/test/reporter').Suite} suite
   */
  onBegin(_config, suite) {
    this.tests = suite.allTests();
  }

  /** @param {TestCase} test */
  onTestEnd(test) {
    if (!hasEnded(test)) return;
    this.ended.add(test);
    const path = pathOf(test);
    if (test.outcome() === 'flaky')
      console.log(`Passed only at its retry: ${basename(path)} › ${test.title}`);
    const tests = this.tests.filter((one) => pathOf(one) === path);
    if (!tests.every((one) => this.ended.has(one))) return;
    const ms = tests.flatMap(({ results }) => results).reduce((sum, { duration }) => sum + duration, 0);
    const failed = tests.filter((one) => !one.ok());
    endFile(
      path,
      ms,
      failed.map(({ title, results }) => `${title}\n${results.at(-1)?.error?.message ?? ''}`),
    );
  }

  /** @param {string | Buffer} chunk what a test has printed, such as its measurements */
  onStdOut(chunk) {
    process.stdout.write(chunk);
  }

  /** @param {import('@playwright/test/reporter').TestError} error */
  onError({ message }) {
    console.error(message);
  }
}
