/** What the reporters of a resumable run do when a test file has ended: save its result, and print one line. */
import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { root } from './failure.mjs';
import { saveResult } from './results.mjs';

/** @typedef {{ suite: string, tree: string, done: number, total: number }} Progress passed in `FAULTLINE_PROGRESS` */

const MAX_FAILURES = 20;
const MAX_LENGTH = 2000;

/** @type {Progress} */
const progress = JSON.parse(process.env.FAULTLINE_PROGRESS ?? '{}');

/**
 * @param {string} path
 * @param {number} ms
 * @param {string[]} messages one for each failure
 */
export function endFile(path, ms, messages) {
  const file = relative(root, path).replaceAll('\\', '/');
  const seconds = Math.round(ms / 1000);
  const failures = messages
    .slice(0, MAX_FAILURES)
    .map((one) => stripVTControlCharacters(one).slice(0, MAX_LENGTH));
  saveResult({ suite: progress.suite, tree: progress.tree, file, seconds, failures });
  const verdict = messages.length === 0 ? 'passed' : `${messages.length} FAILED`;
  console.log(`[${++progress.done}/${progress.total}] ${file}: ${verdict}, ${seconds} s`);
  for (const failure of failures) console.log(failure.replaceAll(/^/gm, '    '));
}
