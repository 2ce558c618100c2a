/** Turns what a lab lacks into the list that `lab:check` prints. */
import { stripVTControlCharacters } from 'node:util';

/** @typedef {import('./failure-reporter.mjs').TestFailure} TestFailure */

export const REFERENCE_TEST = 'src/labs/reference.test.ts';
const MAX_LINES = 8;
const MAX_LINE_LENGTH = 200;

/**
 * The message of a failure, and the lines in which the actual value differs from the expected one.
 * @param {TestFailure} failure
 */
function detailLines({ message, diff = '' }) {
  const changes = stripVTControlCharacters(diff)
    .split('\n')
    .filter((line) => /^[-+] .*\w/.test(line) && !/^(- Expected|\+ Received)/.test(line))
    .map((line) => `${line.startsWith('-') ? 'expected' : 'found'}: ${line.slice(1).trim()}`);
  // The message already has a single value in full.
  const hasValues = / to be /.test(message) && changes.length === 2;
  const lines = [...stripVTControlCharacters(message).split('\n'), ...(hasValues ? [] : changes)]
    .filter((line) => line.trim() !== '')
    .map((line) => (line.length > MAX_LINE_LENGTH ? `${line.slice(0, MAX_LINE_LENGTH)}…` : line));
  return lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES), '…'] : lines;
}

/**
 * What to do, one entry for each cause: missing files, then generated pages, then failed tests.
 * @param {string} id
 * @param {string[]} missing names of files
 * @param {TestFailure[]} failures
 * @returns {string[]}
 */
export function listTasks(id, missing, failures) {
  /** @param {TestFailure} failure */
  const isStaleReference = ({ place, message }) =>
    place.startsWith(REFERENCE_TEST) && /Snapshot/.test(message);
  /** @type {Map<string, TestFailure[]>} */
  const byDetail = new Map();
  for (const failure of failures.filter((one) => !isStaleReference(one))) {
    const detail = detailLines(failure).join('\n');
    byDetail.set(detail, [...(byDetail.get(detail) ?? []), failure]);
  }
  return [
    ...missing.map((name) => `Add src/labs/${id}/${name}. src/labs/retries/${name} is an example.`),
    ...(failures.some(isStaleReference)
      ? ['Update docs/reference: npx vitest run src/labs/reference -u']
      : []),
    ...[...byDetail].map(([detail, [{ test, place }, ...others]]) => {
      const more = others.length > 0 ? `, and ${others.length} more with this error` : '';
      const name = test.replace(new RegExp(`^'${id}'(:| >) `), '');
      const task = name === '' ? 'Fix this error' : `Make "${name}" pass`;
      return `${task} (${place})${more}:\n${detail}`;
    }),
  ];
}

/** @param {string[]} tasks */
export function formatTasks(tasks) {
  return tasks.map((task, index) => `${index + 1}. ${task.replaceAll('\n', '\n     ')}`).join('\n');
}
